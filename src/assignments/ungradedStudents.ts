import type { Roster, RosterStudent } from '../loading/readRoster.ts'
import { getKeyOfTypedId } from './decisionKeys.ts'
import type { IdentifiedHandIn, RosterIndex } from './identifyHandIns.ts'
import type { RejectedSubmission } from './selectHandIns.ts'
import { getSubmitterKey, type Submitter } from './submitter.ts'

/** A student who has handed in, but no file that can be graded. */
export interface UngradedStudent {
  readonly key: string
  readonly name: string | undefined
  readonly id: string | undefined
  /** The label for the teacher and the student. */
  readonly problem: 'File cannot be read' | 'Hand-in for another assignment'
  readonly files: readonly RejectedSubmission[]
  readonly account: Submitter | undefined
  readonly listed: RosterStudent | undefined
}

interface KnownStudents {
  readonly handIns: readonly IdentifiedHandIn[]
  /** The keys of the students for whom a hand-in counts, perhaps only by the teacher's decision. */
  readonly countedKeys: readonly string[]
  readonly roster: Roster | undefined
  readonly index: RosterIndex
}

/** Finds the students whose files are all rejected. A file names its student by its path, or else by the typed ID. */
export function findUngradedStudents(
  rejected: readonly RejectedSubmission[],
  { handIns, countedKeys, roster, index }: KnownStudents,
): UngradedStudent[] {
  // A name such as "report_1_2027_final.pdf" only looks like Canvas's if no hand-in comes from Canvas.
  const mayUseCanvas = handIns.length === 0 || handIns.some(({ submitter }) => submitter?.platform === 'Canvas')
  const isCredible = ({ platform }: Submitter) =>
    roster ? platform === roster.platform : platform === 'Moodle' || mayUseCanvas
  const withHandIn = new Set([
    ...countedKeys,
    ...handIns.flatMap(({ owner, handIn }) => [owner, getKeyOfTypedId(handIn.student)]),
  ])
  const named = rejected.flatMap((file) => {
    const account = file.submitter && isCredible(file.submitter) ? file.submitter : undefined
    const ownKey = getSubmitterKey(account) || (file.typedId && getKeyOfTypedId(file.typedId))
    if (!ownKey) return []
    const listed = index.get(ownKey)
    const key = listed?.key ?? ownKey
    return withHandIn.has(key) ? [] : { key, account, listed, file }
  })
  return [...Map.groupBy(named, ({ key }) => key).values()].map((group) => {
    const [{ key, listed }] = group
    const account = group.find((one) => one.account)?.account
    const files = group.map(({ file }) => file)
    return {
      key,
      name: listed?.name ?? account?.name,
      id: listed?.id ?? files.find(({ typedId }) => typedId)?.typedId,
      problem: files.some(({ isReadable }) => isReadable) ? 'Hand-in for another assignment' : 'File cannot be read',
      files,
      account,
      listed,
    }
  })
}

/** Such as "Ada Lee (s101)". */
export const formatNameAndId = ({ name, id }: { name?: string | undefined; id?: string | undefined }): string =>
  name && id ? `${name} (${id})` : (name ?? id ?? '')
