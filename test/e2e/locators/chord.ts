// The controls of the Chord lab and the overlay lab, and of their comparison pages.
import { button, byRole, menuItem, type Scope } from './common.ts'

const field = (name: string) => (scope: Scope) => byRole('combobox', name)(scope).filter({ visible: true })

/** A form under the figure, with the button that opens it. */
const actionForm = (name: string) => ({
  opener: button(name),
  form: byRole('form', name),
  submit: (scope: Scope) => byRole('form', name)(scope).locator('button[type="submit"]'),
})

/** Shared by Chord and the overlays. */
export const dht = {
  node: (scope: Scope, id: number) => scope.locator(`svg [data-node="${id}"]`),
  property: (scope: Scope, name: string) => scope.locator(`[data-property="${name}"]`),
  protocolButton: button('Settings'),
  lookup: actionForm('Look up a key'),
  put: actionForm('Write a key'),
  failHalf: actionForm('Crash many nodes'),
  keyField: (form: Scope) => form.getByLabel('Key'),
  startField: (form: Scope) => form.getByLabel('Start at'),
  nameList: byRole('list', 'Names'),
  scenarioPicker: (scope: Scope) => scope.getByTitle('Lessons', { exact: true }),
}

export const chord = {
  /** The accessible name of the figure gives the number of nodes, followed by the node that is about to join. */
  ring: byRole('group', /^Ring of/),
  nameOfCard58AfterNotify: /^Node 58 .*Predecessor 44 changes to 50 Keys removed 46, ?removed 48, ?53, 55$/,
  falseCondition: (line: Scope, condition: string) => line.getByText(`${condition}? no`),
  variantField: field('Protocol'),
  routingField: field('Lookups follow'),
  modeField: field('Lookup style'),
  lookupRoutingField: (form: Scope) => form.getByLabel('Routing'),
  longerSuccessorList: button(/^increase successor list$/i),
  fingerIntervalsToggle: 'Finger intervals',
  allFingersView: button('All finger tables'),
  allFingers: byRole('region', 'All finger tables'),
  tablesWithStaleEntry: (scope: Scope) => scope.locator('[data-table-of]:has([data-stale-finger]) th'),
  changedFingers: (scope: Scope, id: number) => scope.locator(`[data-table-of="${id}"] [data-changed-finger]`),
  movedRangeNote: (scope: Scope, range: string) => scope.getByText(`starts in ${range} must change`),
  crashButton: button(/^Crash$/),
  fingerToggle: 'Finger table',
  nodeList: byRole('textbox', 'Nodes'),
  moreBits: button(/^increase ID bits/i),
  skipToFullTable: button('Skip to the full table'),
  repairWithLists: button('Repair with successor lists'),
  fingerRow: (scope: Scope, i: number) => scope.locator(`[data-finger-row="${i}"]`).filter({ visible: true }),
  stabilizeItem: menuItem(/^Stabilize/),
  fixFingersItem: menuItem(/^Fix fingers/),
  /** Update if the node's successor is down, and otherwise Reconcile. */
  successorListItem: menuItem(/^(Reconcile|Update)/),
  checkPredecessorItem: menuItem(/^Check predecessor/),
  lookupBySuccessorsItem: (scope: Scope, key: number) =>
    menuItem(new RegExp(`^Look up key ${key} with successors`))(scope),
  partitionItem: menuItem(/^Partition from the rest/),
  healItem: menuItem(/^Heal the network/),
  twoJoinsSentence: /You added node 12, then added node 52\.\s*Nodes 12 and 52 have joined/,
  ringTrack: (scope: Scope) => scope.locator('[data-ring-track]'),
  ghostNode: (scope: Scope, id: number) => scope.locator(`[data-ghost-node="${id}"]`),
  draggedRoute: (scope: Scope) => scope.locator('[data-dragged-key] [data-hop]'),
  keyHandle: button('Move the key along the ring'),
  lookUpFromHere: button('Look up from here'),
  crashSelected: (scope: Scope) => button('Crash')(byRole('toolbar', /^Actions/)(scope)),
  zoomControls: byRole('group', 'Zoom'),
  zoomIn: button(/^Zoom in/),
  zoomOut: button(/^Zoom out/),
  resetZoom: button(/^Reset zoom/),
  followEvent: button(/^Follow the active node/),
  secondClickHint: 'Click again',
}

export const directory = {
  side: (scope: Scope, rule: 'modulo' | 'hashing') => scope.locator(`[data-rule="${rule}"]`),
  addRandomNode: button('Add a node'),
  removeRandomNode: button('Remove a node'),
  removeNodeItem: (scope: Scope, id: number) => menuItem(new RegExp(`^Remove node ${id}`))(scope),
  idField: byRole('textbox', 'ID'),
  addNode: (scope: Scope, id: number) => button(`Add ${id}`)(scope),
  removeNode: (scope: Scope, id: number) => button(`Remove ${id}`)(scope),
  changeList: (scope: Scope) => byRole('group', 'Changes')(scope).getByRole('listitem'),
  keyField: field('Key'),
  labLink: byRole('link', /^Step through a lookup/),
  queriesTab: button(/Finding keys/),
  nodeSlider: byRole('slider', /^Nodes/),
  design: (scope: Scope, design: string) => scope.locator(`[data-design="${design}"]`),
}

export const variants = {
  scenarioChoice: (scope: Scope) => scope.getByTitle('Choose the scenario to compare'),
  openScenarioItem: menuItem(/^Current scenario/),
  positionSlider: byRole('slider', 'Position'),
}

export const overlays = {
  overlayField: field('DHT'),
  nodesField: field('Nodes'),
  repair: button('Repair'),
  holdsPointNote: (scope: Scope) => scope.getByText('owns the point'),
  partlyDrawnNote: (scope: Scope, nodes: number) => scope.getByText(new RegExp(`\\d+ of ${nodes} nodes shown`)),
}

export const overlayComparison = {
  column: (scope: Scope, overlay: string) => scope.locator(`section[data-overlay="${overlay}"]`),
  keyField: byRole('textbox', 'Key'),
  nodesField: byRole('combobox', /^Nodes$/),
  crashedField: field('Crashed nodes'),
  stepBack: button(/^Step back/),
  toStart: button(/^Go to start/),
}

/** The problems with own values. */
export const chordExercise = {
  homeLink: (scope: Scope) => scope.locator('[data-exercise="chord/exercise"]'),
  bits: byRole('textbox', 'ID bits (m)'),
  nodes: byRole('textbox', 'Nodes'),
  joiningNode: byRole('textbox', 'Node that joins'),
  question: byRole('combobox', 'Question'),
  lookupKey: byRole('textbox', 'Look up key'),
  startNode: byRole('textbox', 'Start at node'),
  rule: byRole('combobox', 'Lookups follow'),
  numberFromOne: button('from 1'),
  stepThrough: button('Step through it'),
  changedTables: (scope: Scope) => scope.locator('[data-table-of]:has([data-changed-finger]) th'),
  hops: (scope: Scope) => scope.locator('tr[data-hop]'),
}
