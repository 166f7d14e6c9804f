import { formatCount, LIST_WITHOUT_SERIAL_COMMA } from '../../engine/text/plural.ts'
import { type DrfAllocation, type DrfRound, getDrfShareOfFramework, hasNonDefaultDrfWeights } from './drfRounds.ts'

/** Formats a share with up to one decimal place, because whole percentages would often hide which share is lower. */
export const formatDrfShare = (share: number): string => `${Number((share * 100).toFixed(1))}%`

/** Says why the round's framework is chosen: "A has the lowest dominant share (22.2%)." */
export function explainChoiceInDrfRound({ before, picked, skipped, runnerUp }: DrfRound): string {
  if (runnerUp === undefined)
    return before.shares.length === 1 ? `${picked} is the only framework.` : `Only a task of ${picked} still fits.`
  const { figure } = getDrfShareOfFramework(before, picked)
  const share = formatDrfShare(figure)
  const skip = skipped.length === 0 ? '' : `No task of ${skipped.join(' or ')} fits. `
  if (runnerUp.by === 'figure') {
    const measure = hasNonDefaultDrfWeights(before) ? 'weighted share' : 'dominant share'
    return `${skip}${picked} has the ${skipped.length === 0 ? '' : 'next '}lowest ${measure} (${share}).`
  }
  const tied = before.shares
    .filter((other) => other.figure === figure && other.framework !== picked && !skipped.includes(other.framework))
    .map(({ framework }) => framework)
  const tie = `${skip}${picked} ties with ${LIST_WITHOUT_SERIAL_COMMA.format(tied)} at ${share}`
  if (runnerUp.by === 'allocations') return `${tie}, but has fewer tasks.`
  const { allocations } = getDrfShareOfFramework(before, picked)
  const hasFewerThanSome = tied.some((name) => getDrfShareOfFramework(before, name).allocations > allocations)
  return hasFewerThanSome
    ? `${tie}. Of those with the fewest tasks, ${picked} is first by name.`
    : `${tie}. Each has ${formatCount(allocations, 'task')}, and ${picked} is first by name.`
}

/** Lists each framework's number of tasks, with the markup of a key step: "*3 tasks* to [A] and *2 tasks* to [B]". */
export const formatDrfTaskCounts = ({ shares }: DrfAllocation): string =>
  LIST_WITHOUT_SERIAL_COMMA.format(
    shares.map(({ framework, allocations }) => `*${formatCount(allocations, 'task')}* to [${framework}]`),
  )
