import { useLabExplanations } from '../../features/why/labExplanations.ts'
import { splitAtGlossaryTerms } from '../../scene/glossary/terms.ts'

/** Renders a text and marks the lab's glossary terms in it, so that hovering shows their definitions. */
export function GlossaryText({ text }: { text: string }) {
  return splitAtGlossaryTerms(text, useLabExplanations().glossary).map((piece, i) =>
    piece.term === undefined ? (
      piece.text
    ) : (
      <dfn key={i} data-term={piece.term}>
        {piece.text}
      </dfn>
    ),
  )
}
