// The controls of the quorum lab, its Explore page and its history page.
import { button, byRole, common, menuItem, type Scope } from './common.ts'

const text = (phrase: string | RegExp) => (scope: Scope) => scope.getByText(phrase)

export const quorum = {
  node: (scope: Scope, name: string) => scope.locator(`svg [data-node="${name}"]`),
  invariant: (scope: Scope, name: string) => scope.locator(`[data-property="${name}"]`),
  listingLine: (scope: Scope, id: string) => scope.locator(`[data-line="${id}"]`).filter({ visible: true }),
  guarantee: (scope: Scope) => scope.locator('[data-overlaps]'),
  replies: byRole('table', 'Replies'),
  refusedReply: (scope: Scope) => quorum.replies(scope).getByText('refused'),
  staleReply: (scope: Scope) => quorum.replies(scope).getByText('NIL, stale'),
  downStatus: text('down'),
  differsNote: text('differs'),
  differentHashes: text('≠ different'),
  comparisonTable: byRole('table', /^N1 and N2 compared/),

  nSlider: byRole('slider', 'N, replicas'),
  wSlider: byRole('slider', 'W, acks per put'),
  rSlider: byRole('slider', 'R, answers per get'),
  sizesCell: (scope: Scope, w: number, r: number) => button(new RegExp(`^W = ${w}, R = ${r}: `))(scope),
  odds: byRole('region', 'Chance that a get misses the last put'),
  showOddsCommand: 'Show Odds',
  experimentLink: byRole('link', 'Measure in Experiments'),
  writeRateField: byRole('textbox', /rate W/),
  policies: button('Policies'),
  readPolicy: byRole('combobox', 'old copies that a get finds'),
  scenarioMenu: (scope: Scope, title: string) => scope.getByRole('button', { name: title }).first(),
  originalBranch: byRole('menuitemradio', /original scenario/),

  oddsTab: (scope: Scope) => button('Odds')(common.sidebarTabs(scope)),
  historyTab: button('History'),
  codeTab: button('Code'),

  put: button('Put'),
  putForm: byRole('form', 'Put'),
  get: button('Get'),
  getForm: byRole('form', 'Get'),
  partition: button('Cut'),
  partitionForm: byRole('form', 'Cut'),
  heal: button('Heal'),
  recover: button('Recover'),
  refuseWrite: button('Refuse next write'),
  clientField: byRole('textbox', 'Client'),
  valueField: byRole('textbox', 'Value'),
  sideField: (scope: Scope) => scope.getByLabel('Side, if new'),
  wipeItem: menuItem(/^Lose its disk/),
  compareItem: (scope: Scope, peer: string) => menuItem(new RegExp(`^Compare with ${peer}`))(scope),
}

export const historyPane = {
  region: byRole('region', 'History'),
  verdict: (scope: Scope) => historyPane.region(scope).locator('[data-linearizable]'),
  operation: (scope: Scope, id: number) => historyPane.region(scope).locator(`[data-operation="${id}"]`),
  keys: (scope: Scope) => byRole('group', 'Keys')(historyPane.region(scope)).getByRole('button'),
  stepLink: (scope: Scope, step: number) => button(new RegExp(`^Step ${step}, `))(scope),
  emptyVerdict: text('Nothing has returned yet.'),
  violatingName: /one of those that no order explains$/,
  orderedName: (position: number) => new RegExp(`takes effect as number ${position}$`),
}

export const explorePage = {
  menuItem: byRole('menuitemradio', /^Explore N, W and R/),
  heading: byRole('heading', 'Explore N, W and R'),
  overlapHeading: byRole('heading', /^Overlap: /),
  leastOverlapFigure: byRole('img', /^The sets with the least overlap/),
  chosenPairFigure: byRole('img', /^The chosen pair/),
  matrix: byRole('slider', 'All write sets against all read sets'),
  simulate: button(/^Simulate /),
  withinInterval: text(/The formula is within/),
  lostReplicaExamples: (scope: Scope) => scope.locator('[aria-labelledby="why-more"]').getByRole('button'),
  stepThrough: byRole('link', 'Step through a put and a get on these sets'),
}

export const historyPage = {
  textField: (scope: Scope) => scope.locator('textarea[name="text"]'),
  initialField: (scope: Scope) => scope.locator('input[name="initial"]'),
  check: (scope: Scope) => scope.locator('main form button[type="submit"]'),
  verdict: (scope: Scope) => scope.locator('[data-linearizable]'),
  jsonExample: button('Example'),
  jepsenExample: button('Jepsen'),
  tooLargeNotice: text('This history is too large for a link'),
  drawnCount: text(/ operations are drawn/),
  lostHistory: text(/Open its file again/),
}
