// The controls of the Mesos lab and of its pages.
import { button, byRole, menuItem, type Scope } from './common.ts'

/** An action that opens a form; the button and the form have the same name. */
const actionForm = (name: string) => ({ open: button(name), form: byRole('form', name) })

const visibleField = (label: string) => (scope: Scope) =>
  scope.getByLabel(label, { exact: true }).filter({ visible: true })

export const mesos = {
  node: (scope: Scope, name: string) => scope.locator(`svg [data-node="${name}"]`),
  ticket: (scope: Scope) => scope.locator('svg [data-ticket]'),
  bar: (scope: Scope, agent: string, kind: 'cpus' | 'mem_gb') =>
    scope.locator(`svg [data-node="${agent}"] [data-bar="${kind}"]`),
  shares: (scope: Scope, framework: string) => scope.locator(`[data-shares="${framework}"]`),
  sharesTab: button('Shares'),
  row: (scope: Scope, name: string) => scope.locator(`[data-row="${name}"]`),
  cell: (scope: Scope, row: string, field: string) =>
    scope.locator(`[data-row="${row}"] [data-field="${field}"]`),
  jobColumn: byRole('columnheader', 'job'),

  ledger: (scope: Scope) => scope.locator('[data-field="ledger"]'),
  ledgerTable: (scope: Scope, framework = '\\w+') =>
    byRole('table', new RegExp(`^Why ${framework} was offered`))(scope),
  earlierOffers: byRole('list', /^Earlier offers/),
  rolesExplanation: (scope: Scope) => scope.getByText(/^Roles are compared first/),
  quotaRole: visibleField('quota for'),
  quota: visibleField('quota'),
  quotaTitle: /^16 CPU, 20 GB kept for MPI in/,
  allocator: (scope: Scope) => scope.getByLabel('allocation module').filter({ visible: true }),
  increaseWeight: button('increase weight'),
  increaseAgents: button('increase agents'),
  increaseFrameworks: button('increase frameworks'),
  undo: button(/^Undo/),
  recoverItem: menuItem(/^Recover/),
  originalBranchItem: byRole('menuitemradio', /original scenario/),
  scenarioMenu: (scope: Scope) => scope.getByTitle('Scenarios'),

  submitTasks: actionForm('Submit tasks'),
  addAgent: actionForm('Add an agent'),
  addFramework: actionForm('Add a framework'),
  findAgent: actionForm('Find an agent'),
  taskCount: (scope: Scope) => scope.getByLabel('How many'),
  agentName: (scope: Scope) => scope.getByLabel('Name'),

  makeManual: button('Answer for it'),
  makeAutomatic: button('Let it answer'),
  declineAll: button('Decline all'),
  answerButton: (scope: Scope, framework: string) => button(`Answer for ${framework}`)(scope),
  answerSheet: (scope: Scope, framework: string) => byRole('region', `Answer for ${framework}`)(scope),
  offerReason: byRole('region', 'Why you were asked'),
  task: (scope: Scope, name: string) => scope.locator(`[data-task="${name}"]`),
  offeredAgent: (scope: Scope, name: string) => scope.locator(`[data-agent="${name}"]`),
  agentChoice: (scope: Scope, task: string) => byRole('group', `${task} runs on`)(scope),
  sendAnswer: (scope: Scope) => scope.locator('[data-send]'),
  placement: (task: string, agent: string) => `${task} on ${agent}`,
}

/** The pages that compare runs over time: four architectures, task granularity, and sharing. */
export const comparison = {
  architecturesItem: byRole('menuitemradio', /^One workload, four architectures/),
  row: (scope: Scope, scheduler: string) => scope.locator(`[data-scheduler="${scheduler}"]`),
  grainRow: (scope: Scope, load: string) => scope.locator(`[data-load="${load}"]`),
  figure: (row: Scope, id: string) => row.locator(`[data-figure="${id}"] dd`),
  time: byRole('slider', 'Time'),
  play: button('Play'),
  load: byRole('combobox', 'Load'),
  remedy: (scope: Scope, id: string) => scope.locator(`[data-remedy="${id}"]`),
  applyRemedy: button(/^Apply from/),
  undoRemedy: button(/^Undo the one at/),
  agentMap: (scope: Scope) => byRole('group', /^100 agents: /)(scope),
}
