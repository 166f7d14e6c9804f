import { Fragment, type ReactNode, type Ref, useContext } from 'react'
import { type Sentence, type SentenceSegment, sentenceToText } from '../../engine/record/stepNote.ts'
import { restoreFormulas } from '../../narration/story/formulaMarkup.ts'
import { truncateLabel } from '../../scene/graphics/fitText.ts'
import { sentenceSegmentToMentionedItem } from '../../scene/mention.ts'
import { TextWithFormulas, useHasFormulas } from '../formula/TextWithFormulas.tsx'
import { TextWithGlossaryTerms } from '../highlight/TextWithGlossaryTerms.tsx'
import { LectureHeadlineContext } from './lectureClaimContext.ts'
import styles from './Narration.module.css'
import { getPlainNodeChipStyle, NodeChip, type NodeChipStyleGetter } from './NodeChip.tsx'
import { truncateLongWords } from './truncateLongWords.ts'
import { TimelineLaneProviderContext, useNodeChipStyle } from './useNodeChipStyle.ts'
import { useSentenceBreaks } from './useSentenceBreaks.ts'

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
export function Narration({ sentence, spoken = sentence, isLive = true, toneOf, keepsLongWords }: NarrationProps) {
  const toneInRun = useNodeChipStyle()
  const paragraph = useSentenceBreaks(sentenceToText(sentence))
  const hasFormulas = useHasFormulas()
  const spokenText = sentenceToText(hasFormulas ? restoreFormulas(spoken) : spoken)

  return (
    <>
      <NarrationWithoutAriaLive
        sentence={sentence}
        ref={paragraph}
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
  sentence,
  toneOf = getPlainNodeChipStyle,
  keepsLongWords,
  ...attributes
}: Omit<NarrationProps, 'spoken' | 'isLive'> & { ref?: Ref<HTMLParagraphElement> }) {
  const text = sentenceToText(sentence)
  const hasFormulas = useHasFormulas()
  // The key gives the browser's page translation a whole new paragraph, instead of only the changed words.
  return (
    <p
      key={text}
      className={`${styles.narration} ${text.length > MAX_SENTENCE_LENGTH ? styles.long : ''}`}
      {...attributes}
    >
      <SentenceSegments
        sentence={hasFormulas ? restoreFormulas(sentence) : sentence}
        toneOf={toneOf}
        shorten={keepsLongWords ? (words) => words : truncateLongWords}
      />
    </p>
  )
}

/** A sentence with more characters than this gets a smaller font. This happens only if it contains long names. */
export const MAX_SENTENCE_LENGTH = 150

function SentenceSegments({
  sentence,
  toneOf,
  shorten,
}: { sentence: Sentence } & Pick<PieceProps, 'toneOf' | 'shorten'>) {
  const { SentenceText } = { SentenceText: TextWithGlossaryTerms, ...useContext(TimelineLaneProviderContext) }
  const followsNoun = (i: number): boolean => {
    const before = sentence[i - 1]
    return isNode(sentence[i]) && typeof before === 'string' && NOUN_OF_NODE.test(before)
  }
  const renderSentences = (text: string) =>
    text.split(SPACE_BETWEEN_SENTENCES).map((part, j) => (
      <Fragment key={j}>
        {j > 0 && ' '}
        {j > 0 && <br hidden />}
        {keepValuesWhole(shorten(part), (words) => (
          <SentenceText text={words} />
        ))}
      </Fragment>
    ))
  return sentence.map((segment, i) => {
    if (typeof segment === 'string') {
      const trimmed = followsNoun(i + 1) ? segment.trimEnd() : segment
      const text = isNode(sentence[i - 1]) ? trimmed.replace(LEADING_PUNCTUATION, '') : trimmed
      return <TextWithFormulas key={i} text={text} renderText={renderSentences} />
    }
    const next = sentence[i + 1]
    const first = isNode(segment) && sentence.findIndex((other) => isNode(other) && other.node === segment.node) === i
    const piece = <Piece key={i} segment={segment} toneOf={toneOf} first={first} shorten={shorten} />
    if (!isNode(segment)) return piece
    return (
      <span key={i} className={styles.unbroken}>
        {followsNoun(i) && ' '}
        {piece}
        {typeof next === 'string' && LEADING_PUNCTUATION.exec(next)?.[0]}
      </span>
    )
  })
}

/** Matches a number with its unit, "2 of 3", a setting such as "W = 2", and a short list such as "[17, 18, 20]". */
const VALUE_WITH_SPACES =
  /(\b\d+(?:[.,]\d+)* (?:m?s|[kMG]B|of \d+)\b|\b[A-Za-z] = \d+\b|[([]\d{1,4}(?:, \d{1,4}){1,3}[)\]])/

function keepValuesWhole(text: string, renderText = (part: string): ReactNode => part): ReactNode {
  return text
    .split(VALUE_WITH_SPACES)
    .map((part, i) => (
      <Fragment key={i}>
        {i % 2 === 1 ? <span className={styles.unbroken}>{renderText(part)}</span> : renderText(part)}
      </Fragment>
    ))
}

const SPACE_BETWEEN_SENTENCES = /(?<=[.?!]”?) (?=\p{Lu}|$)/u

/** Browsers may break a line between a node chip and the punctuation after it, so both are wrapped in one element. */
const LEADING_PUNCTUATION = /^[.,:;)]+/

/** A chip stays on the line of its noun, so the space between them moves into that element too. */
const NOUN_OF_NODE = /\b(node|datanode|replica|worker|agent|client) $/i

const isNode = (segment: SentenceSegment | undefined) => typeof segment === 'object' && 'node' in segment

/**
 * The number of characters that fit in one line on a phone. A longer message label is truncated here; the list of
 * in-flight messages shows it in full.
 */
const MAX_LINE_LENGTH = 36

/** A longer highlight may wrap, because it might not fit in a window that is 320 px wide. */
const MAX_UNBROKEN_LENGTH = 28

/** The ends of an interval stay on one line, as in "44 and 58" or "(44, 58]". */
const FINAL_PAIR_OF_NUMBERS = /(\d+ and \d+|[([]\d+, \d+[)\]])$/

interface PieceProps {
  segment: Exclude<SentenceSegment, string>
  first: boolean
  shorten(text: string): string
  toneOf: NodeChipStyleGetter
}

function Piece({ segment, first, toneOf, shorten }: PieceProps) {
  if ('condition' in segment) {
    const [start, end] = segment.condition.split(FINAL_PAIR_OF_NUMBERS)
    return (
      <mark className={`${styles.condition} ${styles.wraps}`}>
        {start}
        {end && <span className={styles.unbroken}>{end}</span>}
      </mark>
    )
  }
  const { kind, text } = sentenceSegmentToMentionedItem(segment)
  const mention = { 'data-mention': kind, 'data-text': text }
  if ('node' in segment)
    return first ? (
      <NodeChip isMention address={segment.node} label={segment.label} tone={toneOf(segment.node)} />
    ) : (
      <bdi {...mention} translate="no">
        {truncateLongWords(segment.label ?? String(segment.node))}
      </bdi>
    )
  if ('call' in segment)
    return (
      <code {...mention} dir="auto" title={segment.call.length > MAX_LINE_LENGTH ? segment.call : undefined}>
        {truncateLabel(segment.call, MAX_LINE_LENGTH)}
      </code>
    )
  if ('key' in segment)
    return (
      <span {...mention} className={styles.key} dir="auto" translate="no">
        {segment.key}
      </span>
    )
  if ('wrong' in segment)
    return (
      <strong {...mention} className={styles.wrong}>
        {keepValuesWhole(segment.wrong)}
      </strong>
    )
  return (
    <mark {...mention} dir="auto" className={segment.change.length > MAX_UNBROKEN_LENGTH ? styles.wraps : undefined}>
      <TextWithFormulas text={segment.change} renderText={(words) => keepValuesWhole(shorten(words))} />
    </mark>
  )
}
