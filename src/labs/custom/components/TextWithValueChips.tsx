import { TextWithGlossaryTerms } from '../../../ui/highlight/TextWithGlossaryTerms.tsx'
import { useProtocolModule } from '../model/useCustomProtocolViewModel.ts'
import { splitAtColoredWords, styleOfValueColor } from '../model/valueColors.ts'
import styles from './figure.module.css'

/** Draws the values that the protocol's view colors as chips, like those in the figure. */
export function TextWithValueChips({ text }: { text: string }) {
  return splitAtColoredWords(text, useProtocolModule()?.view.colors).map((part, i) =>
    part.color ? (
      <span key={i} className={styles.word} style={styleOfValueColor(part.color)} translate="no" data-value-chip>
        {part.text}
      </span>
    ) : (
      <TextWithGlossaryTerms key={i} text={part.text} />
    ),
  )
}
