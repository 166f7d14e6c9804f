// A sentence has dozens of parts and changes at every step, so they are drawn by functions and not by components.
import { Fragment, type ReactNode } from 'react'
import type { Sentence, SentenceSegment } from '../../engine/record/stepNote.ts'
import { truncateLabel } from '../../scene/graphics/fitText.ts'
import { sentenceSegmentToMentionedItem } from '../../scene/mention.ts'
import { TextWithFormulas } from '../formula/TextWithFormulas.tsx'
import styles from './Narration.module.css'
import { NodeChip, type NodeChipStyleGetter } from './NodeChip.tsx'
import { MAX_UNBROKEN_LENGTH, NOUN_OF_NODE, SPACE_BETWEEN_SENTENCES } from './sentenceLines.ts'
import { truncateLongWords } from './truncateLongWords.ts'

interface SegmentStyle {
  readonly toneOf: NodeChipStyleGetter
  readonly shorten: (text: string) => string
  readonly renderWords: (text: string) => ReactNode
  readonly hasFormulas: boolean
  /** For each gap between two sentences, whether a new line starts there. */
  readonly breaks: readonly boolean[]
}

const renderFormulas = (text: string, hasFormulas: boolean, renderText: (text: string) => ReactNode): ReactNode =>
  hasFormulas ? <TextWithFormulas text={text} renderText={renderText} /> : renderText(text)

export function renderSegments(sentence: Sentence, style: SegmentStyle): ReactNode {
  const followsNoun = (i: number): boolean => {
    const before = sentence[i - 1]
    return isNode(sentence[i]) && typeof before === 'string' && NOUN_OF_NODE.test(before)
  }
  let gapCount = 0
  return sentence.map((segment, i) => {
    if (typeof segment === 'string') {
      const breaks = style.breaks.slice(gapCount)
      gapCount += segment.split(SPACE_BETWEEN_SENTENCES).length - 1
      const renderSentences = (text: string) =>
        text.split(SPACE_BETWEEN_SENTENCES).map((part, j) => (
          <Fragment key={j}>
            {j > 0 && ' '}
            {breaks[j - 1] && <br />}
            {keepValuesWhole(style.shorten(part), style.renderWords)}
          </Fragment>
        ))
      const trimmed = followsNoun(i + 1) ? segment.trimEnd() : segment
      const text = isNode(sentence[i - 1]) ? trimmed.replace(LEADING_PUNCTUATION, '') : trimmed
      return <Fragment key={i}>{renderFormulas(text, style.hasFormulas, renderSentences)}</Fragment>
    }
    const next = sentence[i + 1]
    const first = isNode(segment) && sentence.findIndex((other) => isNode(other) && other.node === segment.node) === i
    const marked = renderMarkedSegment(segment, first, style)
    if (!isNode(segment)) return <Fragment key={i}>{marked}</Fragment>
    return (
      <span key={i} className={styles.unbroken}>
        {followsNoun(i) && ' '}
        {marked}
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

/** Browsers may break a line between a node chip and the punctuation after it, so both are wrapped in one element. */
const LEADING_PUNCTUATION = /^[.,:;)]+/

const isNode = (segment: SentenceSegment | undefined) => typeof segment === 'object' && 'node' in segment

/**
 * The number of characters that fit in one line on a phone. A longer message label is truncated here; the list of
 * in-flight messages shows it in full.
 */
const MAX_LINE_LENGTH = 36

/** The ends of an interval stay on one line, as in "44 and 58" or "(44, 58]". */
const FINAL_PAIR_OF_NUMBERS = /(\w*\d and \w*\d|[([]\d+, \d+[)\]])$/

function renderMarkedSegment(
  segment: Exclude<SentenceSegment, string>,
  first: boolean,
  { toneOf, shorten, hasFormulas }: SegmentStyle,
): ReactNode {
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
        {truncateLabel(segment.label ?? segment.call, MAX_LINE_LENGTH)}
      </code>
    )
  if ('key' in segment)
    return (
      <span {...mention} className={styles.key} dir="auto" translate="no">
        {segment.label ?? segment.key}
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
      {renderFormulas(segment.change, hasFormulas, (words) => keepValuesWhole(shorten(words)))}
    </mark>
  )
}
