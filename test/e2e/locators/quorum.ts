// The controls of the quorum lab, its Explore page and its history page.
import type { Page } from '@playwright/test'
import { showPanel } from '../support/fixtures.ts'
import { button, byRole, menuItem, type Scope } from './common.ts'

const text = (phrase: string | RegExp) => (scope: Scope) => scope.getByText(phrase)

export const quorum = {
  /** A client that writes and reads has two cards. This is the card of its latest operation. */
  node: (scope: Scope, name: string) => scope.locator(`svg [data-node="${name}"]:not([data-secondary])`),
  region: (scope: Scope, kind: 'write' | 'read') => scope.locator(`svg [data-quorum="${kind}"]`),
  trees: (scope: Scope, pair: string) => scope.locator(`[data-figure] [data-comparison="${pair}"]`),
  invariant: (scope: Scope, name: string) => scope.locator(`[data-property="${name}"]`),
  listingLine: (scope: Scope, id: string) => scope.locator(`[data-line="${id}"]`).filter({ visible: true }),
  guarantee: (scope: Scope) => scope.locator('[data-overlaps]'),
  refusedWrite: (scope: Scope) => scope.locator('svg [data-way]').getByText('write refused'),
  staleResult: (scope: Scope) => quorum.node(scope, 'reader').locator('text').getByText('NIL (stale)'),
  downStatus: text('down'),
  differsNote: text('differs'),
  differentHashes: text('≠ different'),
  comparisonTable: byRole('table', /^Merkle trees of N1 and N2/),

  nSlider: byRole('slider', 'N, replicas'),
  wSlider: byRole('slider', 'W, write quorum'),
  rSlider: byRole('slider', 'R, read quorum'),
  sizesCell: (scope: Scope, w: number, r: number) => byRole('gridcell', new RegExp(`^W = ${w}, R = ${r}: `))(scope),
  sizesGrid: byRole('grid', /for each W and R/),
  odds: byRole('region', 'Chance of a stale read'),
  showOddsCommand: 'Show Staleness',
  showHistoryCommand: 'Show History',
  experimentLink: byRole('link', 'Open in Experiments'),
  writeRateField: byRole('textbox', /rate W/),
  policies: button('Settings'),
  increaseReadQuorum: button('increase Read quorum (R)'),
  scheme: byRole('combobox', 'Replication'),
  readPolicy: byRole('combobox', 'Read repair'),
  scenarioMenu: (scope: Scope, title: string) => scope.getByRole('button', { name: title }).first(),
  originalBranch: byRole('menuitemradio', /original scenario/),

  historyTab: button('History'),

  put: button('Write a value'),
  putForm: byRole('form', 'Write a value'),
  get: button('Read a key'),
  getForm: byRole('form', 'Read a key'),
  partition: button('Partition'),
  partitionForm: byRole('form', 'Partition'),
  submit: (form: Scope) => form.locator('button[type="submit"]'),
  heal: button('Heal the network'),
  crash: button('Crash'),
  writeV2: button('Write v2'),
  chooseQuorums: button('Choose the quorums'),
  recover: button('Recover'),
  refuseWrite: button('Refuse next write'),
  clientField: byRole('textbox', 'Client'),
  valueField: byRole('textbox', 'Value'),
  sideField: (scope: Scope) => scope.getByLabel('Side for a new client'),
  wipeItem: menuItem(/^Erase disk/),
  compareItem: (scope: Scope, peer: string) => menuItem(new RegExp(`^Compare with ${peer}`))(scope),
  unavoidableOverlapSentence: 'overlap in N1. No choice avoids an overlap',
  avoidableOverlapSentence: 'Another choice avoids the overlap',
  staleReadSentence: 'returns the old value v1',
  successfulWriteSentence: 'The write of v2 succeeded',
  truthAfterCrashOfN1: 'Really: N1 has crashed',
  wrongBelief: (page: Page) => page.locator('[data-beliefs] [data-wrong]'),
  sentenceAfterCrashOfN1: 'You crashed replica N1. The clients can reach only N2 and N3',
}

export const showSizes = (page: Page) => showPanel(page, 'State', 'Sizes')

export const showStaleness = (page: Page) => showPanel(page, 'State', 'Odds')

export const quorumExercise = {
  replicas: byRole('textbox', 'Replicas (N)'),
  votes: byRole('textbox', /^Votes/),
  readQuorum: byRole('textbox', 'Read quorum (R)'),
  requests: byRole('textbox', /^Requests/),
  firstRuleOnly: button('R + W > N'),
  question: byRole('combobox', 'Question'),
  decreaseReplicas: button('decrease Replicas (N)'),
  writeQuorum: byRole('textbox', 'Write quorum (W)'),
  stepThrough: button('Step through it'),
  legalCells: byRole('gridcell', /: legal$/),
  answer: (scope: Scope) => scope.getByTestId('exercise-answer'),
  writeLevel: byRole('combobox', 'Write quorum'),
  writeVotesSlider: byRole('slider', 'W, votes to write'),
}

export const sliderScreen = {
  slider: (scope: Scope, letter: 'N' | 'W' | 'R') => byRole('slider', new RegExp(`^${letter}, replicas `))(scope),
  figure: (scope: Scope) => scope.locator('[data-worst-case]'),
  rule: (scope: Scope) => scope.locator('[data-rule="overlap"]'),
  question: (scope: Scope, id: string) => scope.locator(`[data-tradeoff="${id}"]`),
  answers: (scope: Scope) => scope.locator('[data-tradeoff] b'),
  details: text('Disk loss, availability and all quorum pairs'),
  member: (scope: Scope, replica: string, kind: 'write' | 'read') => button(`${replica} in the ${kind} quorum`)(scope),
  unavoidableOverlap: (replica: string) => `overlap in ${replica}. No choice avoids an overlap`,
  chooseWriteQuorum: button('Write quorum'),
  watch: button('Watch it happen'),
  back: button('Back to the overview'),
}

export const historyPane = {
  region: byRole('region', 'History'),
  verdict: (scope: Scope) => historyPane.region(scope).locator('[data-linearizable]'),
  operation: (scope: Scope, id: number) => historyPane.region(scope).locator(`[data-operation="${id}"]`),
  keys: (scope: Scope) => byRole('group', 'Keys')(historyPane.region(scope)).getByRole('button'),
  stepLink: (scope: Scope, step: number) => button(new RegExp(`^Step ${step}, `))(scope),
  emptyVerdict: text('No operation has completed yet.'),
  violatingName: /part of the linearizability violation$/,
  orderedName: (position: number) => new RegExp(`position ${position} in the linearization order$`),
}

export const explorePage = {
  heading: byRole('heading', 'Explore N, W and R'),
  chosenPairFigure: byRole('img', /^The selected pair/),
  matrix: byRole('slider', 'All pairs of a write quorum and a read quorum'),
  simulate: button(/^Simulate /),
  withinInterval: text(/The formula’s result is within/),
  lostReplicaExamples: (scope: Scope) => scope.locator('[aria-labelledby="why-more"]').getByRole('button'),
  stepThrough: byRole('link', 'Step through a write and a read with these quorums'),
}

export const historyPage = {
  textField: (scope: Scope) => scope.locator('textarea[name="text"]'),
  initialField: (scope: Scope) => scope.locator('input[name="initial"]'),
  check: (scope: Scope) => scope.locator('main form button[type="submit"]'),
  verdict: (scope: Scope) => scope.locator('[data-linearizable]'),
  jsonExample: button('JSON example'),
  jepsenExample: button('Jepsen example'),
  tooLargeNotice: text('This history is too large for a link'),
  drawnCount: text(/^Showing \d+ of [\d,]+ operations/),
  lostHistory: text(/Open its file again/),
}
