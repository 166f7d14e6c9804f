import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import type { HandIn } from '../engine/lecture/handIn.ts'
import type { EntryKind } from '../engine/lecture/questionEntry.ts'
import { toCanonicalJson } from '../engine/text/canonical.ts'
import { toComparableText } from '../problems/shortText.ts'
import { getOwnPropertyValue } from '../protocols/collections.ts'
import type { FindAnswerDecision } from './answerGroups.ts'
import { type AssignmentItem, hasPersonalNumbers, normalizeStudentId } from './items.ts'
import type { ReceivedHandIn } from './receiveFiles.ts'
import { getSubmitterKey } from './submitter.ts'

// Saved decisions hold these keys, so their rules must never change.

/** 128 bits of SHA-256, so that no student can construct an answer that takes the points of another. */
const hashText = (text: string): string => bytesToHex(sha256(utf8ToBytes(text)).subarray(0, 16))

/** The page applies the decisions after every click, and hashing would take most of that time. */
const keysByHandIn = new WeakMap<HandIn, Map<string, string>>()

function hashOnce(handIn: HandIn, name: string, createText: () => string): string {
  const keys = keysByHandIn.get(handIn) ?? new Map<string, string>()
  const key = keys.get(name) ?? hashText(createText())
  keysByHandIn.set(handIn, keys.set(name, key))
  return key
}

/** Identifies the answers and their submitter, whatever the name of the file. */
export function getHandInKey({ handIn, submitter, fingerprint }: ReceivedHandIn): string {
  const submitterKey = getSubmitterKey(submitter)
  return hashOnce(handIn, `file ${submitterKey}`, () => `${submitterKey} ${fingerprint}`)
}

const normalizeSpaces = (answer: string): string => answer.normalize().trim().replace(/\s+/g, ' ')

/** Removes the differences that do not matter for this kind of typed answer. */
function normalizeAnswerText(answer: string, kind: EntryKind | undefined): string | string[] {
  const text = normalizeSpaces(answer)
  // The array keeps these keys apart from those of version 1.1. A list keeps "1,536", because "1, 536" is another answer.
  if (kind === 'list' || kind === 'set') return [text.replace(/(?!(?<=\d),\d{3}(?!\d)) ?, ?/g, ', ')]
  return kind === 'text' ? [toComparableText(answer)] : text
}

/** The rule of version 1.1, which tells more spellings of a short text apart, and fewer spellings of a list. */
function normalizeAnswerTextOfVersion1(answer: string, kind: EntryKind | undefined): string {
  const text = normalizeSpaces(answer)
  if (kind === 'list' || kind === 'set') return text.replace(/ ?, ?/g, ', ')
  return kind === 'text' ? text.toLowerCase() : text
}

/**
 * Equal for equal answers to an item. Undefined if the hand-in has no answer. An answer that was decided in version 1.1
 * keeps the key of that decision, so the decision marks the same students as before.
 */
export function getAnswerKey(
  item: AssignmentItem,
  handIn: HandIn,
  findDecision: FindAnswerDecision,
): string | undefined {
  const answer = getOwnPropertyValue(handIn.answers, item.id) ?? undefined
  if (answer === undefined) return undefined
  // With personal numbers, a copied answer is right for one student and wrong for the other.
  const student = hasPersonalNumbers(item) ? normalizeStudentId(handIn.student) : ''
  const kind = item.kind === 'question' ? item.keyStep.entry?.kind : undefined
  const hashAnswer = (rule: string, normalize: typeof normalizeAnswerText) =>
    hashOnce(handIn, `${rule} ${item.id} ${kind} ${student}`, () =>
      toCanonicalJson([student, typeof answer === 'string' ? normalize(answer, kind) : answer]),
    )
  const earlierKey = hashAnswer('earlier', normalizeAnswerTextOfVersion1)
  // The two rules differ only for a typed answer to a question.
  return kind === undefined || findDecision(item.id, earlierKey) ? earlierKey : hashAnswer('item', normalizeAnswerText)
}

/** The key of a student whom no course platform names. */
export const getKeyOfTypedId = (id: string): string => `ID ${normalizeStudentId(id)}`
