// The controls of the tiers lab and of its pages: own or rent, data growth, and software stacks.
import { COMPONENT_RELATION_LABELS } from '../../../src/labs/tiers/pages/software-stacks/text.ts'
import { button, byRole, menuItem, type Scope } from './common.ts'

const value = (name: string) => (scope: Scope) => scope.locator(`[data-value="${name}"]`)

export const tiers = {
  ownTailRow: byRole('row', /8 \(this run\)/),
  hedgeDelay: byRole('slider', /Hedge after/),
  cacheSize: byRole('slider', /Cache size/),
  hedgedSlowShare: /Hedged: 0\.\d% ≥ 80 ms/,
  waitsTable: byRole('table', /^Replies needed/),
  clearCacheItem: menuItem(/^Clear/),
  serversPerRequest: byRole('slider', /servers per request/),
  watchRequest: byRole('link', /^Watch request/),
  details: byRole('checkbox', 'Details'),
  latencyTab: button('Latency'),
  loadTab: button('Load'),
}

export const rent = {
  lectureItem: button(/Is it cheaper to own servers or to rent them\?/),
  loadPlot: byRole('slider', /^Load in machines/),
  owningCost: value('own'),
  rentingCost: value('rent'),
  rejectedShare: value('Requests rejected'),
  year: button('Year'),
  layers: button('Layers'),
  infrastructureStack: byRole('img', 'You manage: app, OS. The provider manages: hypervisor, hardware.'),
}

export const dataGrowth = {
  diskRate: byRole('slider', 'r, Read speed'),
  machines: byRole('slider', 'n, Machines'),
  clusterScanTime: (scope: Scope, machines: number) => value(`Scan time, ${machines} machines`)(scope),
  size: button('Data size'),
}

export const stacks = {
  part: (scope: Scope, name: string, relation?: keyof typeof COMPONENT_RELATION_LABELS) =>
    button(relation === undefined ? name : `${name}, ${COMPONENT_RELATION_LABELS[relation]}`)(scope),
  stoppedParts: byRole('button', new RegExp(`, ${COMPONENT_RELATION_LABELS.stopped}$`)),
  remove: button('Remove component'),
  restore: button('Restore component'),
  mapReduceLink: byRole('link', /Run MapReduce/),
  scenarioMenu: (scope: Scope) => scope.getByTitle('Lessons', { exact: true }),
}
