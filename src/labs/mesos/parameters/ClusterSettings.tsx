import type { ReactElement } from 'react'
import { clusterSystem } from '../../../problems/mesos/clusterSystem.ts'
import type { MesosScenario } from '../../../protocols/mesos/scenario/config.ts'
import { SystemSettings } from '../../SystemSettings.tsx'

/** The fields for the agents and the frameworks. They load on demand, because they need the parser of pasted tables. */
export function ClusterSettings({ scenario }: { scenario: MesosScenario }): ReactElement {
  return <SystemSettings system={clusterSystem} scenario={scenario} />
}
