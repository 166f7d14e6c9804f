import { SCHEDULER_WORKLOAD_NAMES } from '../../../../experiments/mesos/schedulerWorkloads.ts'
import { SCHEDULER_RUN_SPECS_BY_WORKLOAD } from '../../../../page-models/mesos/schedulers/runs.ts'
import { schedulersUrlCodec } from '../../../../page-models/mesos/schedulers/urlState.ts'
import { LabeledSelect } from '../../../../ui/controls/LabeledSelect.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import type { LabPageProps } from '../../../lab.ts'
import { SCHEDULER_WORKLOAD_LABELS } from './labels.ts'
import { SchedulerComparison } from './SchedulerComparison.tsx'
import { useSchedulerRunResults } from './useSchedulerRunResults.ts'

const INVALID_URL_NOTICE = {
  advice: `The workload must be one of ${SCHEDULER_WORKLOAD_NAMES.join(', ')}. The time is given in seconds.`,
}

/** Compares four scheduler architectures on one workload (CS162 slides 48 to 57). */
export function SchedulerArchitecturesPage(props: LabPageProps) {
  const [{ load, now_us }, set] = usePageState(props, schedulersUrlCodec, INVALID_URL_NOTICE)
  const outcomes = useSchedulerRunResults(SCHEDULER_RUN_SPECS_BY_WORKLOAD[load])
  return (
    <SchedulerComparison
      title="Four scheduler architectures"
      outcomes={outcomes}
      wanted_us={now_us}
      isReady={outcomes?.[0]?.load === load}
      onGo={(to_us) => set({ now_us: to_us })}
    >
      <LabeledSelect
        label="Workload"
        options={SCHEDULER_WORKLOAD_LABELS}
        value={load}
        onChange={(chosen) => set({ load: chosen, now_us: 0 })}
      />
    </SchedulerComparison>
  )
}
