import { formatCountWithSeparators } from '../text/plural.ts'
import { DEFAULT_MODEL_CHECK_BOUNDS, type ModelCheckBounds } from './modelCheckSpec.ts'
import type { ModelCheckQuery } from './stateSpace.ts'

/** The bounds of a search, which are reported with every result. */
export interface ReportedModelCheckBounds {
  /** The general bounds and the protocol's own bounds, such as `terms`. */
  readonly values: ModelCheckBounds & Readonly<Record<string, number>>
  /**
   * A sentence that states which runs were checked, such as "The search assumes no crashes, …". It omits the limits on
   * states, depth and memory, because a result mentions those only if the search reaches them.
   */
  readonly text: string
}

export function describeModelCheckBounds<S, M, T, C>(
  query: Omit<ModelCheckQuery<S, M, T, C>, 'run'>,
): ReportedModelCheckBounds {
  const { protocol, scenario, property, settles, areTimersStopped } = query
  const bounds = { ...DEFAULT_MODEL_CHECK_BOUNDS, ...query.bounds }
  const {
    ownBounds = [],
    restrictions = [],
    move = 'operation',
    hasUnlimitedRounds,
    isFullyAsynchronous,
  } = protocol.checking?.modelCheckSpec?.(scenario, property, bounds) ?? {}
  const { crashes, losses, duplicates, timeouts, rounds } = bounds
  const atMost = (count: number, one: string, many = `${one}s`) =>
    count === 0 ? `no ${many}` : `at most ${formatCountWithSeparators(count, one, many)}`
  const canCrashFreely = scenario.may?.some((action) => action.do === 'crash')
  const extra = scenario.actions.some((action) => action.do === 'crash') ? 'extra ' : ''
  const parts = [
    ...ownBounds.map(({ value, unit }) => atMost(value, unit)),
    canCrashFreely ? 'any number of crashes' : atMost(crashes, `${extra}crash`, `${extra}crashes`),
    ...(losses + duplicates === 0
      ? ['no lost or duplicated messages']
      : [atMost(losses, 'lost message'), atMost(duplicates, 'duplicated message')]),
    ...(isFullyAsynchronous
      ? [atMost(timeouts, 'timeout')]
      : timeouts === 0
        ? []
        : [atMost(timeouts, 'early timeout')]),
    ...(areTimersStopped || isFullyAsynchronous
      ? []
      : [hasUnlimitedRounds ? 'any number of periodic timer events' : atMost(rounds, 'periodic timer event')]),
    ...(settles ? [`one ${move} at a time`] : []),
    ...restrictions,
  ]
  return {
    values: { ...bounds, ...Object.fromEntries(ownBounds.map(({ name, value }) => [name, value])) },
    text: `The search assumes ${parts.join(', ')}.`,
  }
}
