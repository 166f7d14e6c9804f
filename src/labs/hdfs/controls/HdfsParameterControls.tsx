import type { MapReduceScenario } from '../../../protocols/mapreduce/config.ts'
import { MAPREDUCE_LIMITS, workerConfigsOf } from '../../../protocols/mapreduce/config.ts'
import { createConfigInputPropsFactory } from '../../../store/session/editConfig.ts'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { minWorkerCountForActions, withWorkerCount } from '../../mapreduce/jobSizes.ts'
import { editMapReduceConfig } from '../../mapreduce/typedRun.ts'
import { listRackNames, withRackCount } from '../racks.ts'

const MAX_REPLICAS = 10

/** The parameter controls for an HDFS-only scenario. Every change reruns the scenario immediately. */
export function HdfsParameterControls({ scenario }: { scenario: MapReduceScenario }) {
  const { config } = scenario
  const datanodes = workerConfigsOf(config).length
  const racks = listRackNames(config).length
  return (
    <>
      <NumberStepper
        label="Nodes"
        title="Number of datanodes"
        value={datanodes}
        min={Math.max(racks, minWorkerCountForActions(scenario))}
        max={MAPREDUCE_LIMITS.workers}
        onChange={(count) =>
          editMapReduceConfig('datanodes', (old) => withRackCount(withWorkerCount(old, count), racks))
        }
      />
      <NumberStepper
        label="Replicas"
        title="Replication factor: the number of datanodes that store each block"
        {...createConfigInputPropsFactory(config)('replication', 'copies')}
        max={MAX_REPLICAS}
      />
      <NumberStepper
        label="Racks"
        title="Number of racks"
        value={racks}
        max={datanodes}
        onChange={(count) => editMapReduceConfig('racks', (old) => withRackCount(old, count))}
      />
    </>
  )
}
