import { SCHEDULER_LOAD_NAMES, type SchedulerLoadName } from '../../../experiments/mesos/utilizationLoads.ts'
import { LabeledSelect } from '../../../ui/Choice.tsx'
import { useUrlErrorNotice } from '../../../ui/useAddressFaults.ts'
import { useUrlState } from '../../../ui/useAddressState.ts'
import type { PageProps } from '../../lab.ts'
import { Comparison } from './Comparison.tsx'
import { formatPlace, type Place, readPlace } from './place.ts'
import { RUNS, useOutcomes } from './useOutcomes.ts'

const read = (rest: string): Place => readPlace(rest).place

const LOAD_WORDS: Readonly<Record<SchedulerLoadName, string>> = {
  bursts: 'Bursty',
  even: 'Even',
  slow: 'Bursty, MPI decides slowly',
}

/** Compares four scheduler architectures on one workload (CS162 slides 48 to 57). */
export function FourPage({ urlState, saveUrlState }: PageProps) {
  const [{ load, now_us }, setPlace] = useUrlState(urlState, saveUrlState, read, formatPlace)
  useUrlErrorNotice(
    urlState,
    readPlace,
    `The workload must be one of ${SCHEDULER_LOAD_NAMES.join(', ')}. The time is given in seconds.`,
  )
  const outcomes = useOutcomes(RUNS[load])
  return (
    <Comparison
      title="Four scheduler architectures"
      outcomes={outcomes}
      wanted_us={now_us}
      isReady={outcomes?.[0]?.load === load}
      onGo={(to_us) => setPlace((old) => ({ ...old, now_us: to_us }))}
    >
      <LabeledSelect
        label="Workload"
        options={LOAD_WORDS}
        value={load}
        onChange={(chosen) => setPlace(() => ({ load: chosen, now_us: 0 }))}
      />
    </Comparison>
  )
}
