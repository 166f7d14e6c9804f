import { type ComponentProps, type ComponentType, useContext } from 'react'
import { PLAIN_NOTATION } from '../../engine/record/notation.ts'
import { type Sentence, sentenceToText } from '../../engine/record/stepNote.ts'
import { restoreFormulas } from '../../narration/story/formulaMarkup.ts'
import type { SharedLabViews } from '../../scene/sharedLabViews.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { useIsPresenting } from '../../store/view.ts'
import { TextWithFormulas, useHasFormulas } from '../formula/TextWithFormulas.tsx'
import { renderGlossaryTerms, useLabGlossary } from '../highlight/TextWithGlossaryTerms.tsx'
import { LectureHeadlineContext } from './lectureClaimContext.ts'
import styles from './Narration.module.css'
import { getPlainNodeChipStyle, type NodeChipStyleGetter } from './NodeChip.tsx'
import { renderSegments } from './renderSegments.tsx'
import { planSentenceLines } from './sentenceLines.ts'
import { truncateLongWords } from './truncateLongWords.ts'
import { SharedLabViewsContext, useNodeChipStyle } from './useNodeChipStyle.ts'
import { useNotation } from './useNotation.ts'
import { useParagraphBox } from './useParagraphBox.ts'

interface NarrationProps {
  sentence: Sentence
  /** The text for screen readers, if it is longer than the visible sentence. */
  spoken?: Sentence
  isLive?: boolean
  /** The style of each node's chip. By default, it shows the node's status in the open run. */
  toneOf?: NodeChipStyleGetter
  /** Whether long words, such as URLs, are shown in full. The container must then break them. */
  keepsLongWords?: boolean
}

/**
 * Shows the sentences that describe the current step. The first mention of each node is drawn as a chip. An ARIA live
 * region gives screen readers the same text.
 */
export function Narration({
  sentence: plain,
  spoken: plainSpoken,
  isLive = true,
  toneOf,
  keepsLongWords,
}: NarrationProps) {
  const { writeSentence } = useNotation()
  const sentence = writeSentence(plain)
  const spoken = plainSpoken ? writeSentence(plainSpoken) : sentence
  const toneInRun = useNodeChipStyle()
  const text = sentenceToText(sentence)
  // A third line would push the figure down on a projector, and beside the column of a question.
  const isPresenting = useIsPresenting()
  const hasTwoLines = useCurrentLectureStopStore((stop) => stop.hasPanelColumn && !stop.task) || isPresenting
  const { ref: paragraph, lineWidth, hasOverflowed } = useParagraphBox(text, hasTwoLines)
  const lines = lineWidth === undefined ? undefined : planSentenceLines(sentence, lineWidth)
  const exceedsTwoLines = hasTwoLines && (hasOverflowed || (lines?.maxCount ?? 0) > 2)
  const isSmall = exceedsTwoLines || text.length > MAX_SENTENCE_LENGTH
  const hasFormulas = useHasFormulas()
  const spokenText = sentenceToText(hasFormulas ? restoreFormulas(spoken) : spoken)

  return (
    <>
      <NarrationWithoutAriaLive
        sentence={sentence}
        ref={paragraph}
        breaks={isSmall ? undefined : lines?.breaks}
        data-small={isSmall || undefined}
        data-exceeds-two-lines={exceedsTwoLines || undefined}
        toneOf={toneOf ?? toneInRun}
        keepsLongWords={keepsLongWords}
        data-testid="narration"
        aria-hidden="true"
      />
      <p className="visually-hidden" aria-live={isLive ? 'polite' : 'off'} data-source={spokenText}>
        {hasFormulas ? <TextWithFormulas text={spokenText} /> : spokenText}
      </p>
    </>
  )
}

/** The narration of a lab page. During a lecture, the lecture's headline replaces it. */
export function NarrationOrLectureHeadline({ sentence, ...options }: NarrationProps) {
  return <Narration sentence={useContext(LectureHeadlineContext) ?? sentence} {...options} />
}

/**
 * Shows a sentence like `Narration`, but screen readers do not announce its changes. Use it for text that never
 * changes, or for items in a list.
 */
export function NarrationWithoutAriaLive({
  sentence: plain,
  toneOf = getPlainNodeChipStyle,
  keepsLongWords,
  breaks = [],
  ...attributes
}: Omit<NarrationProps, 'spoken' | 'isLive'> & ComponentProps<'p'> & { breaks?: readonly boolean[] | undefined }) {
  const notation = useNotation()
  const sentence = notation.writeSentence(plain)
  // The names of a notation have a limited length, and must match those in the figure.
  const keepsNames = notation !== PLAIN_NOTATION
  const text = sentenceToText(sentence)
  const hasFormulas = useHasFormulas()
  const glossary = useLabGlossary()
  const lab: (SharedLabViews & { SentenceText?: ComponentType<{ text: string }> }) | undefined =
    useContext(SharedLabViewsContext)
  const SentenceText = lab?.SentenceText
  // The key gives the browser's page translation a whole new paragraph, instead of only the changed words.
  return (
    <p
      key={text}
      className={`${styles.narration} ${text.length > MAX_SENTENCE_LENGTH ? styles.long : ''}`}
      data-keeps-names={keepsNames || undefined}
      {...attributes}
    >
      {renderSegments(hasFormulas ? restoreFormulas(sentence) : sentence, {
        toneOf,
        shorten: keepsLongWords || keepsNames ? (words) => words : truncateLongWords,
        renderWords: (words) => (SentenceText ? <SentenceText text={words} /> : renderGlossaryTerms(words, glossary)),
        hasFormulas,
        breaks,
      })}
    </p>
  )
}

/** A sentence with more characters than this gets a smaller font. This happens only if it contains long names. */
export const MAX_SENTENCE_LENGTH = 150
