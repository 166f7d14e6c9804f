import { MAPREDUCE_LIMITS, type MapReduceConfig, workerConfigsOf } from '../../../protocols/mapreduce/config.ts'
import { editScenario } from '../../../store/session/editScenario.ts'
import { useSession } from '../../../store/session/session.ts'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { minWorkerCount, withWorkerCount } from '../jobSizes.ts'

/** Sets the number of workers. */
export function WorkersStepper() {
  const scenario = useSession((session) => session.opened?.scenario)
  if (scenario === undefined) return null
  return (
    <NumberStepper
      label="Workers"
      title="The number of worker machines. Each runs tasks and stores HDFS blocks."
      value={workerConfigsOf(scenario.config as MapReduceConfig).length}
      min={minWorkerCount(scenario)}
      max={MAPREDUCE_LIMITS.workers}
      onChange={(count) =>
        editScenario('workers', (old) => ({
          ...old,
          config: withWorkerCount(old.config as MapReduceConfig, count),
        }))
      }
    />
  )
}
