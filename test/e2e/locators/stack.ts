// The controls of the stack lab.
import { button, byRole, menuItem, nodeButton, type Scope } from './common.ts'
import { actionForm } from './mapreduce.ts'

export const stack = {
  linkFromTiers: (scope: Scope) => scope.getByRole('link', { name: 'Run a whole stack' }),
  figure: byRole('group', /machines as columns/),
  moreMachines: button('increase Machines'),
  get: actionForm('Read a word count', true),
  restart: actionForm('Recover a machine', true),
  crashButton: (scope: Scope, machine: string) => nodeButton(`Crash ${machine}`)(scope),
  crashMachineItem: (scope: Scope, machine: string) => menuItem(new RegExp(`^Crash machine ${machine}`))(scope),
  openLayer: (scope: Scope, layer: string) => scope.locator(`[data-zoom="${layer}"]`),
  backToStack: (scope: Scope) => scope.getByRole('button', { name: 'Back to the whole stack' }),
  machineCrashed: (machine: string) => `${machine} crashes`,
  otherLayerNarration: (scope: Scope) => scope.getByRole('main').getByText('Meanwhile'),
}

/** The figure of each layer of `stack-word-count` in its own lab. */
export const layerFigures = {
  mapreduce: byRole('group', /^MapReduce job with 4 map tasks/),
  mesos: byRole('group', /^Mesos cluster with 6 agents/),
  hdfs: byRole('group', /^HDFS with 6 datanodes/),
  chord: byRole('group', /^Ring of/),
  quorum: byRole('group', /^Quorum system\. Storage nodes: 6/),
}
