import { createContext, useContext } from 'react'
import { type Address, type Sentence, type SentenceSegment, sentenceToText } from '../engine/kernel/role.ts'
import { segmentToMention } from '../scene/mention.ts'
import styles from './Narration.module.css'
import { NodeId, type NodeTone } from './NodeId.tsx'
import { Terms } from './pointing/Terms.tsx'
import { useNodeTone } from './useNodeTone.ts'

/**
 * Describes the current step in at most two sentences. The first mention of a node is drawn as a chip. A live region
 * gives screen readers the same sentence as plain text.
 */
export function Narration({ sentence, isLive = true }: { sentence: Sentence; isLive?: boolean }) {
  const toneOf = useNodeTone()
  return (
    <>
      <p className={classOf(sentence)} data-testid="narration" aria-hidden="true">
        <Pieces sentence={sentence} toneOf={toneOf} />
      </p>
      <p className="visually-hidden" aria-live={isLive ? 'polite' : 'off'}>
        {sentenceToText(sentence)}
      </p>
    </>
  )
}

/** The lecture's headline for the current page, if a lecture is running. */
export const PageClaim = createContext<Sentence | undefined>(undefined)

/** The narration of a lab page. During a lecture, the lecture's headline replaces it. */
export function PageNarration({ sentence, isLive }: { sentence: Sentence; isLive?: boolean }) {
  return <Narration sentence={useContext(PageClaim) ?? sentence} {...(isLive !== undefined && { isLive })} />
}

/** Narration without a live region, for a sentence that never changes or is one of several. */
export function QuietNarration({ sentence, toneOf }: { sentence: Sentence; toneOf: (address: Address) => NodeTone }) {
  return (
    <p className={classOf(sentence)}>
      <Pieces sentence={sentence} toneOf={toneOf} />
    </p>
  )
}

/** The maximum length of a sentence at normal font size, in characters. Only long names exceed it. */
const LONGEST = 150

const classOf = (sentence: Sentence) =>
  `${styles.voice} ${sentenceToText(sentence).length > LONGEST ? styles.long : ''}`

function Pieces({ sentence, toneOf }: { sentence: Sentence; toneOf: (address: Address) => NodeTone }) {
  const mentioned = new Set<Address>()
  return sentence.map((segment, i) => {
    const first = isFirstMention(segment, mentioned)
    if (typeof segment === 'string')
      return <Terms key={i} text={withShortWords(isNode(sentence[i - 1]) ? segment.replace(MARK, '') : segment)} />
    const next = sentence[i + 1]
    const piece = <Piece key={i} segment={segment} toneOf={toneOf} first={first} />
    if (!isNode(segment) || typeof next !== 'string') return piece
    return (
      <span key={i} className={styles.unbroken}>
        {piece}
        {MARK.exec(next)?.[0]}
      </span>
    )
  })
}

/** Browsers may break a line between a node chip and the punctuation after it, so both are wrapped in one element. */
const MARK = /^[.,:;)]+/

const isNode = (segment: SentenceSegment | undefined) => typeof segment === 'object' && 'node' in segment

function isFirstMention(segment: SentenceSegment, mentioned: Set<Address>): boolean {
  if (typeof segment === 'string' || !('node' in segment) || mentioned.has(segment.node)) return false
  mentioned.add(segment.node)
  return true
}

/** The number of characters that fit in one line on a phone. The message list shows a longer call in full. */
const LONGEST_LINE = 36

const shortened = (call: string) => (call.length <= LONGEST_LINE ? call : `${call.slice(0, LONGEST_LINE - 1)}…`)

/** Truncates long words such as URLs, which do not fit in a sentence. The screen reader text keeps them in full. */
const withShortWords = (text: string) => text.replaceAll(/(\S{15})\S{2,}?(?=[.,;:]?(?:\s|$))/gu, '$1…')

function Piece({
  segment,
  first,
  toneOf,
}: {
  segment: Exclude<SentenceSegment, string>
  first: boolean
  toneOf: (address: Address) => NodeTone
}) {
  const { kind, text } = segmentToMention(segment)
  const mention = { 'data-mention': kind, 'data-text': text }
  if ('node' in segment)
    return first ? (
      <NodeId isMention address={segment.node} label={segment.label} tone={toneOf(segment.node)} />
    ) : (
      <bdi {...mention}>{withShortWords(segment.label ?? String(segment.node))}</bdi>
    )
  if ('call' in segment)
    return (
      <code {...mention} dir="auto" title={segment.call.length > LONGEST_LINE ? segment.call : undefined}>
        {shortened(segment.call)}
      </code>
    )
  if ('key' in segment)
    return (
      <span {...mention} className={styles.key} dir="auto">
        {segment.key}
      </span>
    )
  if ('wrong' in segment)
    return (
      <strong {...mention} className={styles.wrong}>
        {segment.wrong}
      </strong>
    )
  return (
    <mark {...mention} dir="auto" className={segment.change.length > LONGEST_LINE ? styles.wraps : undefined}>
      {withShortWords(segment.change)}
    </mark>
  )
}
