import type { ReactElement } from 'react'
import { hdfsSystem } from '../../../problems/hdfs/hdfsSystem.ts'
import type { MapReduceScenario } from '../../../protocols/mapreduce/config.ts'
import { createConfigInputPropsFactory } from '../../../store/session/editConfig.ts'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { SystemSettings } from '../../SystemSettings.tsx'

/** A scenario file can have more datanodes or longer names than the form. Only its replication factor can then change. */
export function HdfsSystemSettings({ scenario }: { scenario: MapReduceScenario }): ReactElement {
  if (hdfsSystem.readScenario(scenario)) return <SystemSettings system={hdfsSystem} scenario={scenario} />
  const { label, range } = hdfsSystem.fields.replication
  return (
    <NumberStepper
      label={label}
      title="The number of datanodes that store each block"
      {...range}
      {...createConfigInputPropsFactory(scenario.config)('replication', 'the replication factor')}
    />
  )
}
