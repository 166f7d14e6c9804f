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
  offeredPart: (scope: Scope, agent: string) => scope.locator(`svg [data-offered="${agent}"]`),
  cells: (bar: Scope, use: 'task' | 'planned' | 'offered' | 'free') => bar.locator(`[data-use="${use}"] rect`),
  shares: (scope: Scope, framework: string) => scope.locator(`[data-shares="${framework}"]`),
  showCharts: button('Show usage charts'),
  usageCharts: byRole('img', /At this step:/),
  dominantShares: (scope: Scope) => scope.locator('svg [data-dominant-shares]'),
  useStrictPriority: (scope: Scope) => scope.getByText('Use strict priority'),
  row: (scope: Scope, name: string) => scope.locator(`[data-row="${name}"]`),
  cell: (scope: Scope, row: string, field: string) => scope.locator(`[data-row="${row}"] [data-field="${field}"]`),
  hadoopTaskCpus: byRole('group', 'CPUs of each task of Hadoop'),
  jobColumn: byRole('columnheader', 'Job'),

  ledger: (scope: Scope) => scope.locator('[data-field="ledger"]'),
  ledgerTable: (scope: Scope, framework = '\\w+') =>
    byRole('table', new RegExp(`^Why ${framework} received the offer`))(scope),
  earlierOffers: byRole('list', /^Earlier offers/),
  rolesExplanation: (scope: Scope) => scope.getByText(/^Roles are compared first/),
  quotaRole: visibleField('Role for the quota'),
  quota: visibleField('Quota'),
  quotaTitle: /^16 CPUs, 20 GB reserved for MPI in/,
  allocator: (scope: Scope) => scope.getByLabel('Allocation module').filter({ visible: true }),
  registration: visibleField('Frameworks register'),
  registerTogether: button('Register together'),
  agentsField: visibleField('Agents (name, resources)'),
  applySystem: button('Apply'),
  increaseWeight: button('increase Weight'),
  increaseAgents: button('increase Agents'),
  increaseFrameworks: button('increase Frameworks'),
  undo: button(/^Undo/),
  recoverItem: menuItem(/^Recover/),
  originalBranchItem: byRole('menuitemradio', /original scenario/),

  submitTasks: actionForm('Submit tasks'),
  addAgent: button('Add an agent'),
  addFramework: button('Add a framework'),
  addOwnFramework: button(/^Add your framework/),
  addTask: (scope: Scope, framework: string) => button(`Add a task to ${framework}`)(scope),
  size: (scope: Scope, node: string) => scope.locator(`svg [data-node="${node}"] [data-size-of]`).first(),
  increaseCpus: button('increase CPUs'),
  findAgent: actionForm('Find an agent'),
  agentName: (scope: Scope) => scope.getByLabel('Name'),

  editAnswer: button(/^Edit$/),
  declineAll: button('Decline all'),
  answerButton: (scope: Scope, framework: string) => button(`Place ${framework}’s tasks`)(scope),
  goal: byRole('region', 'Your goal'),
  placeAutomatically: button('Place automatically'),
  tryAgain: button('Try again'),
  offerReason: byRole('region', 'Why you received this offer'),
  task: (scope: Scope, name: string) => scope.locator(`svg [data-grip$="/${name}"]`),
  agentChoice: (scope: Scope, task: string) => byRole('group', `Agent for ${task}`)(scope),
  sendAnswer: (scope: Scope) => scope.locator('[data-send]'),
  placement: (task: string, agent: string) => `${task} on ${agent}`,
}

/** The DRF problem with own values. */
export const drfExercise = {
  homeLink: byRole('link', 'Fair sharing and offers'),
  totalCpus: visibleField('Total CPUs'),
  totalMemory: visibleField('Total memory (GB)'),
  frameworks: visibleField('Frameworks (name, demands of one task, optional weight)'),
  taskCounts: (scope: Scope) => scope.locator('[data-framework] [data-field="tasks"]'),
  resources: (cpus: number, mem_gb: number) => `${cpus} CPU, ${mem_gb} GB`,
  holdings: (scope: Scope, framework: string) => scope.locator(`tr[data-framework="${framework}"]`),
  picks: (scope: Scope) => scope.locator('[data-round] [data-field="picked"]'),
  stepThrough: button('Step through it'),
  firstRound: (scope: Scope) => scope.getByText('Round 1:', { exact: true }).first(),
  finalKeyStep: (scope: Scope) => scope.getByTestId('narration').filter({ hasText: /No more tasks fit/ }),
}

/** The pages that compare runs over time: four architectures, task granularity, and sharing. */
export const comparison = {
  row: (scope: Scope, scheduler: string) => scope.locator(`[data-scheduler="${scheduler}"]`),
  grainRow: (scope: Scope, load: string) => scope.locator(`[data-load="${load}"]`),
  figure: (row: Scope, id: string) => row.locator(`[data-figure="${id}"] dd`),
  time: byRole('slider', 'Time'),
  play: button('Play'),
  load: byRole('combobox', 'Workload'),
  remedy: (scope: Scope, id: string) => scope.locator(`[data-remedy="${id}"]`),
  applyRemedy: button(/^Apply at/),
  undoRemedy: button(/^Undo the change at/),
  agentMap: (scope: Scope) => byRole('group', /^100 agents: /)(scope),
}

/** The page “The design of Mesos”. */
export const design = {
  figureMenu: byRole('combobox', 'Figure'),
  figure: (scope: Scope, name: string) => scope.locator(`[data-design-figure="${name}"]`),
  time: byRole('slider', /time in seconds/),
  tableView: byRole('checkbox', 'Table view'),
}
