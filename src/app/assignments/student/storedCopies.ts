import * as v from 'valibot'
import { type LectureDocument, lectureToJsonValue } from '../../../engine/lecture/lecture.ts'
import { toCanonicalJson } from '../../../engine/text/canonical.ts'
import { fnv1aHash } from '../../../engine/text/fnv1aHash.ts'
import { readCopyToMove } from '../../../loading/stored/readCopyToMove.ts'
import { cacheByIdentity } from '../../../protocols/collections.ts'
import { DraftStore, storedValues } from '../../../store/drafts/DraftStore.ts'
import { compressForUrl } from '../../../store/url/urlCompression.ts'

const storedCopySchema = v.object({
  /** The students' copy, compressed as in a link. */
  data: v.string(),
  version: v.number(),
  changedAt: v.optional(v.string()),
  /** The versions that were current before. They order copies that have the same `changed_at`, or none. */
  replacedVersions: v.array(v.number()),
})

export type StoredCopy = v.InferOutput<typeof storedCopySchema>

/** The current version of each students' copy in this browser, by assignment ID. */
const copies = new DraftStore('assignmentCopy.', v.parser(storedCopySchema))

const STORAGE_NOTICE = {
  kind: 'info',
  title: 'The browser cannot store this assignment',
  lines: ['Keep the link or file from your teacher, so that you can open the assignment again.'],
} as const

export const getVersionOfCopy = cacheByIdentity((copy: LectureDocument): number =>
  fnv1aHash(toCanonicalJson(lectureToJsonValue(copy))),
)

export const readStoredCopy = (assignmentId: string): StoredCopy | undefined => copies.read(assignmentId)

export const deleteStoredCopy = (assignmentId: string): void => copies.delete(assignmentId)

export const findCopyToMove = (assignmentId: string): ReturnType<typeof readCopyToMove> =>
  readCopyToMove((key) => storedValues.read(key), assignmentId)

export const watchStoredCopies = (onChange: () => void): (() => void) => copies.watchOtherTabs(onChange)

/** A copy without a date is older than every copy with a date. */
const toTime_ms = (changedAt: string | undefined): number => Date.parse(changedAt ?? '') || 0

/** Whether this browser has a later version of the assignment. */
export function isCopyOutdated(copy: LectureDocument): boolean {
  const stored = copies.read(copy.id)
  if (stored === undefined || stored.version === getVersionOfCopy(copy)) return false
  const age_ms = toTime_ms(stored.changedAt) - toTime_ms(copy.assignment?.changed_at)
  return age_ms === 0 ? stored.replacedVersions.includes(getVersionOfCopy(copy)) : age_ms > 0
}

/** Makes a copy the current version of its assignment. */
export function storeCopy(copy: LectureDocument): void {
  const [stored, version] = [copies.read(copy.id), getVersionOfCopy(copy)]
  if (stored?.version === version) return
  const replacedVersions = stored ? [...stored.replacedVersions.filter((old) => old !== version), stored.version] : []
  const data = compressForUrl(lectureToJsonValue(copy))
  const changedAt = copy.assignment?.changed_at
  const isStored = copies.write(copy.id, { data, version, changedAt, replacedVersions }, false, STORAGE_NOTICE)
  const moved = findCopyToMove(copy.id)
  if (isStored && moved) storedValues.delete(moved.key)
}
