import { createContext, Fragment, type ReactNode, useContext, useLayoutEffect, useRef } from 'react'
import {
  type Formula,
  hasFormulaMarkup,
  PUNCTUATION_AFTER_FORMULA,
  splitFormulas,
} from '../../narration/story/formulaMarkup.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { useIsPresenting } from '../../store/view.ts'
import { getCssZoom } from '../dom/cssZoom.ts'
import { useTypesetter } from './loadTypesetter.ts'
import styles from './TextWithFormulas.module.css'

/** Turns formulas on for a page about a lecture, such as its overview. The lecture's own screens do not need it. */
export const HasFormulasContext = createContext<boolean | undefined>(undefined)

export function useHasFormulas(): boolean {
  const isOnScreen = useCurrentLectureStopStore((stop) => stop.hasFormulas)
  return useContext(HasFormulasContext) ?? isOnScreen ?? false
}

interface TextWithFormulasProps {
  readonly text: string | undefined
  /** Renders the text between the formulas. */
  renderText?(text: string): ReactNode
}

/** The JSX runtime gives the text of a fragment its own element, so that it survives the browser's page translation. */
const renderPlainText = (text: string): ReactNode => <Fragment key={text}>{text}</Fragment>

/** A text of a lecture. If the lecture has turned formulas on, `$…$` is typeset. */
export function TextWithFormulas({ text = '', renderText = renderPlainText }: TextWithFormulasProps): ReactNode {
  if (!useHasFormulas() || !hasFormulaMarkup(text)) return renderText(text)
  const parts = splitFormulas(text)
  // The wrapper keeps the parts in one paragraph, even if the parent is a flex or grid container.
  return (
    <bdi>
      {parts.map((part, i) => {
        const [before, after] = [parts[i - 1], parts[i + 1]]
        if (typeof part === 'string') {
          const rest = typeof before === 'object' ? part.replace(PUNCTUATION_AFTER_FORMULA, '') : part
          return <Fragment key={i}>{renderText(rest)}</Fragment>
        }
        return (
          <span key={`${i} ${part.source}`} className={styles.unbroken}>
            <TypesetFormula {...part} />
            {typeof after === 'string' && PUNCTUATION_AFTER_FORMULA.exec(after)?.[0]}
          </span>
        )
      })}
    </bdi>
  )
}

/** Shows the source of a formula that cannot be typeset. */
function TypesetFormula({ source, tex }: Formula) {
  const { typesetter, hasFailed } = useTypesetter()
  const isPresenting = useIsPresenting()
  const ref = useRef<HTMLSpanElement>(null)
  useLayoutEffect(() => {
    const formula = typesetter?.typesetFormula(tex)
    ref.current?.replaceChildren(typeof formula === 'object' ? formula : source)
    if (isPresenting && typeof formula === 'object') typesetter?.keepScriptsLegible(formula, getCssZoom(formula))
  }, [typesetter, source, tex, isPresenting])
  const isLoading = typesetter === undefined && !hasFailed
  return <span ref={ref} className={styles.formula} aria-busy={isLoading || undefined} data-formula-slot />
}
