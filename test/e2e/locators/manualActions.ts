// Controls with which a user changes a run: menus of nodes and messages, forms, and dragging.
import { button, byLabel, byRole, byText, menuItem, type Scope } from './common.ts'

export const messageMenu = {
  deliver: menuItem(/^Deliver now/),
  duplicate: menuItem(/^Duplicate/),
  delay: menuItem(/^Delay by 100 ms/),
  anyDelay: menuItem(/^Delay/),
  reorder: menuItem(/^Reorder/),
}

export const actions = {
  crash: button('Crash'),
  recover: button('Recover'),
  // A key step in the footer may have the same name.
  stabilize: (scope: Scope) => button('Stabilize')(scope).and(scope.locator(':not([data-milestone])')),
  maintain: button('Stabilize all nodes'),
  leave: button('Leave'),
  join: button('Add a node'),
  put: button('Write a key'),
  get: button('Read a key'),
  lookUp: button('Look up a key'),
  addNode: button('Add a node'),
  recoverMaster: button(/^Recover the master/),
  undoneRecovery: byText('Undone: recover master'),
}

export const forms = {
  join: byRole('form', 'Add a node'),
  put: byRole('form', 'Write a key'),
  get: byRole('form', 'Read a key'),
  lookUp: byRole('form', 'Look up a key'),
  addNode: byRole('form', 'Add a node'),
  newNode: byLabel(/New node/),
  stabilization: byLabel(/Stabilization/),
  identifier: byLabel(/Identifier/),
  key: byLabel(/key/i),
  value: byLabel(/Value/),
  startNode: byLabel(/Start at/),
  duplicateNodeError: (scope: Scope, node: number) => scope.getByText(`Node ${node} is already in the ring`),
}

export const dragging = {
  moveNodeItem: menuItem(/^Move along/),
  moveReadQuorumItem: menuItem(/^Move the read quorum/),
  toolbar: byRole('toolbar', /^Move/),
  moveOn: button(/Move forward/),
  release: button(/^Apply/),
}

/** Parts of the narration that previews a drag. */
export const dragPreview = {
  arrivesAfter: 'arrives after',
  reordered: /arrives (after|before)/,
  lost: 'is lost',
  rejoins: (node: number) => `${node} to identifier`,
  readsFrom: (replica: string) => ` from ${replica}.`,
  taskOverAgent: 'If you place H1 on S1',
  taskOnAgent: 'You will launch H1 on S1',
}
