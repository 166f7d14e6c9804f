// Controls that analyze a run: model checking, what-if, causes, and two runs side by side.
import { button, byRole, byText, menuItem, type Scope } from './common.ts'

export const modelChecker = {
  check: (scope: Scope, invariantLabel: string) => button(`Can this break? ${invariantLabel}`)(scope),
  result: (scope: Scope) => scope.locator('div[data-outcome]'),
  replay: button('Show counterexample'),
  allowEarlyTimeout: button('increase Early timeouts'),
  allowCrash: button('increase Crashes'),
  stop: button('Stop'),
  resume: button('Continue search'),
  back: button('Back to all invariants'),
  mutateLine: (scope: Scope, line: string) => button(`Disable or change this line: ${line}`)(scope),
  restoreLine: (scope: Scope, line: string) => button(`Restore: ${line}`)(scope),
}

export const whatIf = {
  open: button('What if?'),
  watch: button('Watch this outcome'),
  order: byRole('combobox', 'Delivery order'),
  showTable: byText('Table of outcomes'),
}

export const why = {
  pane: byRole('region', 'Why?'),
  open: button(/^(Show all causes|Why this step\?)$/),
  messageItem: menuItem(/^Why was it sent\?/),
  explainTerm: button('Show causes'),
  staleVerdict: byText('a stale read'),
  effectsTab: button('Effects'),
  valuesTab: button('Values'),
  termsTab: button('Glossary'),
  showStep: (scope: Scope, step: number) => button(`Show step ${step}`)(scope),
  /** The button of a node, a key, or a field with its value, labeled as in the run. */
  value: (scope: Scope, ...parts: (string | number)[]) => button(parts.join(' '))(scope),
}

export const whyAnswers = {
  reducerOfRose: 'The key “rose” goes to reducer 2, because it starts with r and this reducer gets the letters r to z',
  staleTerm: 'stale',
}

type Side = 'A' | 'B'

export const comparison = {
  differences: byRole('region', 'Differences'),
  run: (scope: Scope, side: Side) => byRole('region', `Run ${side}`)(scope),
  branchPicker: (scope: Scope, side: Side, branch: number) => button(new RegExp(`^${side} Run ${branch}`))(scope),
  readQuorumTitle: (scope: Scope, side: Side, r: number) => button(new RegExp(`^${side} R = ${r}`))(scope),
  settings: (scope: Scope, side: Side) => button(`Settings of run ${side}`)(scope),
  openAlone: (scope: Scope, side: Side) => byRole('link', `Open run ${side} on its own`)(scope),
  stepSlider: byRole('slider', 'Step in both runs'),
  statusRows: byRole('rowheader', /status/),
  /** The row of an invariant that is violated in run A and holds in run B. */
  violatedOnlyInA: (scope: Scope) => scope.locator('tr:has(td[data-state="violated"] ~ td[data-state="holds"])'),
  unknownScenario: (scope: Scope, side: Side, name: string) =>
    scope.getByRole('heading', { name: new RegExp(`^${side}: .*${name}`) }),
}

/** Parts of the summary of two runs. */
export const comparisonSummary = {
  divergesAt: (step: number) =>
    `The runs will diverge at step ${step}. At the current step, no node or invariant differs.`,
  divergesHere: 'The runs diverge here.',
  identical: 'Runs A and B are identical.',
}
