import type { MesosConfig } from '../../../protocols/mesos/scenario/config.ts'
import { editScenario } from '../../../store/session/editScenario.ts'

/** Changes the cluster's configuration and runs the scenario again. See `editScenario` for the parameters. */
export function editMesosConfig(
  description: string,
  change: (config: MesosConfig) => MesosConfig,
  cursor?: number,
): void {
  editScenario(description, (old) => ({ ...old, config: change(old.config as MesosConfig) }), cursor)
}
