import { useUrlState } from '../../../../ui/page/useUrlState.ts'
import type { LabPageProps } from '../../../lab.ts'
import { SchedulerComparison } from './SchedulerComparison.tsx'
import { parseSchedulersTime } from './urlState.ts'
import { GRANULARITY_RUNS, useSchedulerOutcomes } from './useSchedulerOutcomes.ts'

const read = (rest: string) => parseSchedulersTime(rest) ?? 0
const format = (now_us: number) => String(now_us / 1e6)

/** Compares the same work as a few long tasks and as many short tasks (CS162 slide 52). */
export function TaskGranularityPage({ urlState, saveUrlState }: LabPageProps) {
  const [now_us, setNow] = useUrlState(urlState, saveUrlState, read, format)
  const outcomes = useSchedulerOutcomes(GRANULARITY_RUNS)
  return (
    <SchedulerComparison
      title="Task granularity"
      outcomes={outcomes}
      wanted_us={now_us}
      isReady={outcomes !== undefined}
      onGo={(to_us) => setNow(() => to_us)}
    />
  )
}
