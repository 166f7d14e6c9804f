import { useUrlState } from '../../../ui/useAddressState.ts'
import type { PageProps } from '../../lab.ts'
import { Comparison } from './Comparison.tsx'
import { readTime } from './place.ts'
import { GRAIN_RUNS, useOutcomes } from './useOutcomes.ts'

const read = (rest: string) => readTime(rest) ?? 0
const format = (now_us: number) => String(now_us / 1e6)

/** Compares the same work as a few long tasks and as many short tasks (CS162 slide 52). */
export function GrainPage({ urlState, saveUrlState }: PageProps) {
  const [now_us, setNow] = useUrlState(urlState, saveUrlState, read, format)
  const outcomes = useOutcomes(GRAIN_RUNS)
  return (
    <Comparison
      title="Task granularity"
      outcomes={outcomes}
      wanted_us={now_us}
      isReady={outcomes !== undefined}
      onGo={(to_us) => setNow(() => to_us)}
    />
  )
}
