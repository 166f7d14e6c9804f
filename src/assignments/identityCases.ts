import { formatCount } from '../engine/text/plural.ts'
import type { CaseDecision } from '../loading/readDecisions.ts'
import { getKeyOfTypedId } from './decisionKeys.ts'
import type { IdentifiedHandIn, RosterIndex } from './identifyHandIns.ts'
import { formatSubmitter } from './submitter.ts'

interface CaseOption {
  readonly label: string
  readonly counted: CaseDecision['counted']
  readonly isChosen: boolean
}

/** Hand-ins that count only when the teacher has said which of them count, and for which students. */
export interface IdentityCase<HandIn> {
  readonly kind: 'several-hand-ins' | 'several-ids' | 'other-id' | 'not-listed'
  /** One or two sentences for the teacher. */
  readonly text: string
  readonly handIns: readonly HandIn[]
  readonly options: readonly CaseOption[]
  /** Undefined while the case is open. */
  readonly decision: CaseDecision | undefined
}

type Group = readonly [IdentifiedHandIn, ...IdentifiedHandIn[]]

const countDistinct = (group: Group, getKey: (one: IdentifiedHandIn) => string) => new Set(group.map(getKey)).size
const getTypedKey = ({ handIn }: IdentifiedHandIn) => getKeyOfTypedId(handIn.student)

/** Groups the hand-ins that share a student, a typed ID or a decision, directly or through other hand-ins. */
function groupRelatedHandIns(
  handIns: readonly IdentifiedHandIn[],
  decisionsByHandIn: ReadonlyMap<string, CaseDecision>,
  index: RosterIndex,
): Group[] {
  const parents = new Map<string, string>()
  const findRoot = (key: string): string => {
    let root = key
    for (let parent = parents.get(root); parent !== undefined; parent = parents.get(root)) root = parent
    if (root !== key) parents.set(key, root)
    return root
  }
  for (const one of handIns) {
    const decision = decisionsByHandIn.get(one.key)
    const decided = decision?.counted.find(({ hand_in }) => hand_in === one.key)?.student
    // If the list tells two submitters apart, one's typing error is no concern of the other, but a copied file is.
    const isToldApart = one.listCheck === 'agrees' || one.listCheck === 'other-id'
    const links = [
      isToldApart ? one.fingerprint : getTypedKey(one),
      decision?.hand_ins[0],
      decided && (index.get(decided)?.key ?? decided),
    ]
    for (const link of links)
      if (link && findRoot(link) !== findRoot(one.owner)) parents.set(findRoot(link), findRoot(one.owner))
  }
  return [...Map.groupBy(handIns, ({ owner }) => findRoot(owner)).values()]
}

const nameOwner = ({ listed, submitter, handIn }: IdentifiedHandIn): string =>
  listed?.name || (submitter ? formatSubmitter(submitter) : `“${handIn.student}”`)

function describeCase(group: Group): Pick<IdentityCase<never>, 'kind' | 'text'> {
  const [first] = group
  const typed = `“${first.handIn.student}”`
  if (group.length === 1) {
    if (first.listed === undefined && first.listCheck === 'not-listed') {
      const text = first.submitter
        ? `${formatSubmitter(first.submitter)}, who typed the ID ${typed}, is not in the class list.`
        : `The ID ${typed} does not identify a student of the class list.`
      return { kind: 'not-listed', text }
    }
    const listedId = first.listed?.id ?? first.listed?.aliases[0]
    const difference = first.listCheck === 'other-id' ? `, but the class list has “${listedId}”` : ''
    return { kind: 'other-id', text: `${nameOwner(first)} typed the ID ${typed}${difference}.` }
  }
  if (countDistinct(group, getTypedKey) === 1) {
    const copied = countDistinct(group, ({ fingerprint }) => fingerprint) < group.length
    const text = `${formatCount(group.length, 'hand-in')} have the student ID ${typed}.`
    return { kind: 'several-hand-ins', text: copied ? `${text} Two submitters handed in the same file.` : text }
  }
  const owners = [...new Set(group.map(nameOwner))].join(' and ')
  const ids = [...new Set(group.map(({ handIn }) => `“${handIn.student}”`))].join(', ')
  return { kind: 'several-ids', text: `${owners} handed in files with different student IDs: ${ids}.` }
}

function listOptions(group: Group, index: RosterIndex): Omit<CaseOption, 'isChosen'>[] {
  const [first] = group
  const forOwner = ({ key, owner }: IdentifiedHandIn) => ({ hand_in: key, student: owner })
  const forTypedId = ({ key, typedOwner }: IdentifiedHandIn) => ({ hand_in: key, student: typedOwner })
  if (group.length === 1) {
    const other = first.typedOwner === first.owner ? undefined : index.get(first.typedOwner)
    return [
      { label: `Count it for ${nameOwner(first)}`, counted: [forOwner(first)] },
      ...(other ? [{ label: `Count it for ${other.name}`, counted: [forTypedId(first)] }] : []),
      { label: 'Do not count it', counted: [] },
    ]
  }
  const options = group.map((one) => ({ label: `Count only ${one.file}`, counted: [forOwner(one)] }))
  const byOwner = [...Map.groupBy(group, ({ owner }) => owner).values()]
  const sole = byOwner.filter((own) => own.length === 1).flat()
  const repeated = byOwner.filter((own) => own.length > 1)
  // Two hand-ins with one typed ID belong to two students only if a platform or the list names both.
  if (byOwner.length > 1 && group.every(({ submitter, listed }) => submitter ?? listed)) {
    if (repeated.length === 0) options.push({ label: 'Count each for its submitter', counted: group.map(forOwner) })
    if (repeated.length === 1)
      for (const one of repeated.flat())
        options.push({
          label: `Count ${one.file}, and the other submitters’ files`,
          counted: [one, ...sole].map(forOwner),
        })
  }
  if (countDistinct(group, ({ typedOwner }) => typedOwner) === group.length)
    options.push({ label: 'Count each for its typed ID', counted: group.map(forTypedId) })
  return [...options, { label: 'Count none of them', counted: [] }]
}

/** A decision lapses when another hand-in joins its case, or when a hand-in that it counts is gone. */
function isInForce({ hand_ins, counted }: CaseDecision, group: Group, resolve: (student: string) => string): boolean {
  const keys = new Set(group.map(({ key }) => key))
  return (
    keys.isSubsetOf(new Set(hand_ins)) &&
    (counted.length > 0 || keys.size === hand_ins.length) &&
    counted.every(({ hand_in }) => keys.has(hand_in)) &&
    // A class list can reveal that two IDs belong to one student.
    new Set(counted.map(({ student }) => resolve(student))).size === counted.length
  )
}

/** Separates the hand-ins that count without a decision from the cases, which may be open or decided. */
export function findIdentityCases(
  handIns: readonly IdentifiedHandIn[],
  decisions: readonly CaseDecision[],
  index: RosterIndex,
): { clear: IdentifiedHandIn[]; cases: IdentityCase<IdentifiedHandIn>[] } {
  const decisionsByHandIn = new Map(decisions.flatMap((one) => one.hand_ins.map((key) => [key, one] as const)))
  const resolve = (student: string) => index.get(student)?.key ?? student
  const toText = (counted: CaseDecision['counted']) =>
    counted
      .map(({ hand_in, student }) => `${hand_in} ${resolve(student)}`)
      .sort()
      .join()
  const clear: IdentifiedHandIn[] = []
  const cases: IdentityCase<IdentifiedHandIn>[] = []
  for (const group of groupRelatedHandIns(handIns, decisionsByHandIn, index)) {
    const [first] = group
    const stored = decisionsByHandIn.get(first.key)
    const decision = stored && isInForce(stored, group, resolve) ? stored : undefined
    if (group.length === 1 && !decision && (first.listCheck ?? 'agrees') === 'agrees') {
      clear.push(first)
      continue
    }
    const chosen = decision && toText(decision.counted)
    const options = listOptions(group, index).map((one) => ({ ...one, isChosen: toText(one.counted) === chosen }))
    cases.push({ ...describeCase(group), handIns: group, options, decision })
  }
  return { clear, cases }
}
