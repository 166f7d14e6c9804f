import type { Frame } from '../engine/record/frame.ts'
import type { MessageRecord } from '../engine/record/step.ts'
import { visibleStateChanges } from '../engine/record/step.ts'
import type { Sentence, SentenceSegment } from '../engine/record/stepNote.ts'
import { findById, indexItemsBy } from '../engine/text/collections.ts'
import type { NarratableProtocol } from '../narration/stepSentence.ts'

/** A node, call, key or changed value that a narration sentence refers to. */
export interface ItemMentionedInNarration {
  readonly kind: 'node' | 'call' | 'key' | 'change'
  readonly text: string
}

/**
 * The items to highlight in the figure, the pseudocode and the timeline for one part of a narration sentence, such as a
 * node name.
 */
export interface NarrationHighlightTargets {
  readonly nodes: readonly string[]
  readonly messages: readonly MessageRecord[]
  readonly lines: readonly string[]
  readonly fields: readonly string[]
  /** The step that the "Why?" panel explains for the mentioned item. Undefined if the item is a node. */
  readonly origin?: number
}

const hasWord = (text: string | undefined, word: string) => text?.split(/[\s,:()[\]]+/).includes(word) === true

/** Finds what to highlight for a node, call, key or changed value that the narration of a frame mentions. */
export function findNarrationHighlightTargets(
  { kind, text }: ItemMentionedInNarration,
  frame: Frame,
  names: NarratableProtocol,
): NarrationHighlightTargets {
  const step = frame.last
  const lines = (step?.notes ?? [])
    .filter(
      ({ says = [], sends = [], value }) =>
        hasWord(value, text) || listItemsMentionedInSentence([...says, ...sends]).some((item) => item.text === text),
    )
    .flatMap(({ line }) => line ?? [])
  if (kind === 'node') {
    return { nodes: [text], messages: [], lines, fields: [] }
  }
  // In Predict mode, the narration asks about the next step, so it can mention the message that is about to arrive.
  const arriving = frame.revealsFuture ? undefined : findById(frame.inFlight, frame.next?.messageId)
  // Most sentences use the names in the figure, but a prediction's question uses the plain label.
  const labelsOf = (message: unknown) => [names.label(message), names.label(message, frame)]
  if (kind === 'call' && arriving && labelsOf(arriving.message).includes(text)) {
    const { from, to, sentStep } = arriving
    return {
      nodes: [from, to].map(String),
      messages: [arriving],
      lines: [],
      fields: [],
      origin: sentStep,
    }
  }

  const handled = [...(step?.sent ?? []), step?.messageId ?? -1].flatMap((id) => frame.recording.message(id) ?? [])
  const named = handled.filter(({ message }) =>
    labelsOf(message).some((label) => label === text || hasWord(label, text)),
  )
  // Some calls, such as a user's get, match no message label. For such a call, highlight the messages that the step
  // sent.
  const messages =
    kind === 'change'
      ? []
      : named.length > 0 || kind === 'key'
        ? named
        : handled.filter(({ sentStep }) => sentStep === step?.index)
  const origin = (kind === 'call' ? messages[0]?.sentStep : undefined) ?? step?.index
  return {
    nodes: [step?.node ?? [], ...messages.map(({ from, to }) => [from, to])].flat().map(String),
    messages,
    lines,
    fields: kind === 'change' && step ? visibleStateChanges(step, frame.recording).map(({ field }) => field) : [],
    origin,
  }
}

/**
 * Converts a part of a narration sentence to the item that it mentions. A value that is marked as `wrong` gets the kind
 * `change`.
 */
export function sentenceSegmentToMentionedItem(segment: Exclude<SentenceSegment, string>): ItemMentionedInNarration {
  const kind = 'wrong' in segment ? 'change' : (Object.keys(segment)[0] as ItemMentionedInNarration['kind'])
  return { kind, text: String(Object.values(segment)[0]) }
}

/** Returns the nodes, calls, keys and changed values that a sentence mentions, without duplicates. */
export function listItemsMentionedInSentence(sentence: Sentence): ItemMentionedInNarration[] {
  const all = sentence.flatMap((segment) =>
    typeof segment === 'string' || 'condition' in segment ? [] : sentenceSegmentToMentionedItem(segment),
  )
  return [...indexItemsBy(all, (item) => `${item.kind} ${item.text}`).values()]
}
