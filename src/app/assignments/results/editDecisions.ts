import type { AnswerGroup } from '../../../assignments/answerGroups.ts'
import { decideAnswer } from '../../../assignments/decisions.ts'
import { applyAnswerDecision } from '../../../assignments/markStudent.ts'
import { toCanonicalJson } from '../../../engine/text/canonical.ts'
import type { Decisions } from '../../../loading/readDecisions.ts'

/** Changes the points or the comment, and keeps the other, which a second tab may have set. */
export function editAnswerDecision(
  decisions: Decisions,
  group: AnswerGroup,
  change: { readonly points: number | undefined } | { readonly comment: string },
): Decisions {
  const old = decisions.answers.find(({ item, answer }) => item === group.itemId && answer === group.key)
  const graderScore = (group.grade.automatic ?? group.grade).score
  // The item's points or its answer key may have changed since that decision.
  const { automatic, score } = applyAnswerDecision(
    { id: group.itemId, score: graderScore, max: group.max, reason: '' },
    old,
  )
  return decideAnswer(decisions, group, {
    points: automatic && Math.min(score, group.max),
    comment: old?.comment,
    ...change,
  })
}

export const listDecisions = ({ answers, adjustments, cases }: Decisions): object[] => [
  ...answers,
  ...adjustments,
  ...cases,
]

export const countDecisions = (decisions: Decisions): number => listDecisions(decisions).length

/** Adds the decisions of a file. Where both decide the same thing, the file counts. */
export function mergeDecisions(own: Decisions, added: Decisions): Decisions {
  function merge<Entry>(old: readonly Entry[], later: readonly Entry[], listKeys: (entry: Entry) => string[]) {
    const taken = new Set(later.flatMap(listKeys))
    return [...old.filter((entry) => !listKeys(entry).some((key) => taken.has(key))), ...later]
  }
  return {
    ...own,
    answers: merge(own.answers, added.answers, ({ item, answer }) => [`${item} ${answer}`]),
    adjustments: merge(own.adjustments, added.adjustments, ({ student }) => [student]),
    cases: merge(own.cases, added.cases, ({ hand_ins }) => hand_ins),
  }
}

/** Counts the decisions of `own` that `mergeDecisions` replaces with different ones. */
export function countReplacedDecisions(own: Decisions, added: Decisions): number {
  const kept = new Set(listDecisions(mergeDecisions(own, added)).map((entry) => toCanonicalJson(entry)))
  return listDecisions(own).filter((entry) => !kept.has(toCanonicalJson(entry))).length
}

/** Applies the step from `before` to `after` to decisions that a second tab may have extended since. */
export function removeLapsedDecisions(current: Decisions, before: Decisions, after: Decisions): Decisions {
  function update<Entry>(
    now: readonly Entry[],
    old: readonly Entry[],
    kept: readonly Entry[],
    getKey: (entry: Entry) => string,
  ) {
    const unchanged = new Set(old.map((entry) => toCanonicalJson(entry)))
    const keptByKey = new Map(kept.map((entry) => [getKey(entry), entry]))
    return now.flatMap((entry) =>
      unchanged.has(toCanonicalJson(entry)) ? (keptByKey.get(getKey(entry)) ?? []) : [entry],
    )
  }
  return {
    ...current,
    answers: update(current.answers, before.answers, after.answers, ({ item, answer }) => `${item} ${answer}`),
    adjustments: update(current.adjustments, before.adjustments, after.adjustments, ({ student }) => student),
    cases: update(current.cases, before.cases, after.cases, ({ hand_ins }) => hand_ins.join()),
  }
}
