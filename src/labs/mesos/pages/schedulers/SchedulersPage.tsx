import { SCHEDULER_LOAD_NAMES, type SchedulerLoadName } from '../../../../experiments/mesos/schedulerWorkloads.ts'
import { LabeledSelect } from '../../../../ui/controls/LabeledSelect.tsx'
import { useUrlErrorNotice } from '../../../../ui/page/useUrlErrorNotice.ts'
import { useUrlState } from '../../../../ui/page/useUrlState.ts'
import type { LabPageProps } from '../../../lab.ts'
import { SchedulerComparison } from './SchedulerComparison.tsx'
import { formatSchedulersUrl, parseSchedulersUrl, type SchedulersUrlState } from './urlState.ts'
import { SCHEDULER_RUNS_BY_WORKLOAD, useSchedulerOutcomes } from './useSchedulerOutcomes.ts'

const parseUrlState = (rest: string): SchedulersUrlState => parseSchedulersUrl(rest).place

const WORKLOAD_LABELS: Readonly<Record<SchedulerLoadName, string>> = {
  bursts: 'Bursty',
  even: 'Even',
  slow: 'Bursty, MPI decides slowly',
}

/** Compares four scheduler architectures on one workload (CS162 slides 48 to 57). */
export function SchedulersPage({ urlState, saveUrlState }: LabPageProps) {
  const [{ load, now_us }, setUrlState] = useUrlState(urlState, saveUrlState, parseUrlState, formatSchedulersUrl)
  useUrlErrorNotice(
    urlState,
    parseSchedulersUrl,
    `The workload must be one of ${SCHEDULER_LOAD_NAMES.join(', ')}. The time is given in seconds.`,
  )
  const outcomes = useSchedulerOutcomes(SCHEDULER_RUNS_BY_WORKLOAD[load])
  return (
    <SchedulerComparison
      title="Four scheduler architectures"
      outcomes={outcomes}
      wanted_us={now_us}
      isReady={outcomes?.[0]?.load === load}
      onGo={(to_us) => setUrlState((old) => ({ ...old, now_us: to_us }))}
    >
      <LabeledSelect
        label="Workload"
        options={WORKLOAD_LABELS}
        value={load}
        onChange={(chosen) => setUrlState(() => ({ load: chosen, now_us: 0 }))}
      />
    </SchedulerComparison>
  )
}
