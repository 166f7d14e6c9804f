import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import type { HandIn } from '../engine/lecture/handIn.ts'
import { toCanonicalJson } from '../engine/text/canonical.ts'
import { getOwnPropertyValue } from '../protocols/collections.ts'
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

/** Equal for equal answers to an item. Undefined if the hand-in has no answer. */
export function getAnswerKey(item: AssignmentItem, handIn: HandIn): string | undefined {
  const answer = getOwnPropertyValue(handIn.answers, item.id) ?? undefined
  if (answer === undefined) return undefined
  // With personal numbers, a copied answer is right for one student and wrong for the other.
  const student = hasPersonalNumbers(item) ? normalizeStudentId(handIn.student) : ''
  return hashOnce(handIn, `item ${item.id} ${student}`, () =>
    toCanonicalJson([student, typeof answer === 'string' ? answer.normalize().trim().replace(/\s+/g, ' ') : answer]),
  )
}

/** The key of a student whom no course platform names. */
export const getKeyOfTypedId = (id: string): string => `ID ${normalizeStudentId(id)}`
