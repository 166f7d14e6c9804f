import type { Roster, RosterStudent } from '../loading/readRoster.ts'
import { getHandInKey, getKeyOfTypedId } from './decisionKeys.ts'
import type { SelectedHandIn } from './selectHandIns.ts'
import { getSubmitterKey } from './submitter.ts'

export interface IdentifiedHandIn extends SelectedHandIn {
  readonly key: string
  /** The key of the student for whom the hand-in counts unless the teacher decides otherwise. */
  readonly owner: string
  /** The key of the student whose ID was typed. */
  readonly typedOwner: string
  /** The owner's row in the class list. */
  readonly listed: RosterStudent | undefined
  /** The result of comparing the hand-in with the class list. Undefined if nothing could be compared. */
  readonly listCheck: 'agrees' | 'other-id' | 'not-listed' | undefined
}

export type RosterIndex = ReadonlyMap<string, RosterStudent>

const listKeysOfAliases = ({ aliases }: RosterStudent) => [...new Set(aliases.map(getKeyOfTypedId))]

/** Finds a row by the platform's key, or by the key of an ID that belongs to this row only. */
export function indexRoster(roster: Roster | undefined): RosterIndex {
  const entries = (roster?.students ?? []).flatMap((row) =>
    [row.key, ...listKeysOfAliases(row)].map((key) => [key, row] as const),
  )
  const groups = [...Map.groupBy(entries, ([key]) => key).values()]
  return new Map(groups.filter((group) => group.length === 1).flat())
}

/** Compares the typed ID of each hand-in with its submitter and with the class list. */
export function identifyHandIns(
  handIns: readonly SelectedHandIn[],
  roster: Roster | undefined,
  index: RosterIndex,
): IdentifiedHandIn[] {
  const compared = handIns.map((one) => {
    const typedKey = getKeyOfTypedId(one.handIn.student)
    // The list of one platform says nothing about the submitters of the other.
    const submitter = roster && one.submitter?.platform !== roster.platform ? undefined : one.submitter
    const ownKey = getSubmitterKey(submitter) || typedKey
    const listed = index.get(ownKey)
    return {
      one,
      typedKey,
      ownKey,
      listed,
      agrees: listed !== undefined && listKeysOfAliases(listed).includes(typedKey),
    }
  })
  // A list with only email addresses cannot contradict a student number.
  const areAliasesTyped = 2 * compared.filter(({ agrees }) => agrees).length >= compared.length
  return compared.map(({ one, typedKey, ownKey, listed, agrees }) => {
    const disagreement =
      listed?.id !== undefined || (areAliasesTyped && listed?.aliases.length) ? 'other-id' : undefined
    return {
      ...one,
      key: getHandInKey(one),
      owner: listed?.key ?? ownKey,
      typedOwner: agrees ? (listed as RosterStudent).key : (index.get(typedKey)?.key ?? typedKey),
      listed,
      listCheck: roster && (listed === undefined ? 'not-listed' : agrees ? 'agrees' : disagreement),
    }
  })
}
