import { type Formula, splitFormulas } from '../../../../narration/story/formulaMarkup.ts'
import { useTypesetter } from '../../../../ui/formula/loadTypesetter.ts'
import { useHasFormulas } from '../../../../ui/formula/TextWithFormulas.tsx'
import styles from './EditorForm.module.css'

/** A message for each formula of a text field that cannot be typeset. */
export function FormulaErrors({ text }: { text: string }) {
  if (!useHasFormulas()) return null
  return splitFormulas(text).map((part, i) => typeof part === 'object' && <FormulaError key={i} {...part} />)
}

function FormulaError({ source, tex }: Formula) {
  const result = useTypesetter().typesetter?.typesetFormula(tex)
  if (typeof result !== 'string') return null
  return (
    <p className={styles.formulaError} role="status">
      The formula <code>{source}</code> has an error: {result}
    </p>
  )
}
