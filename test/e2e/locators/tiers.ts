// The controls of the tiers lab and of its pages: own or rent, data growth, and software stacks.
import { RELATIONS } from '../../../src/labs/tiers/stacks/words.ts'
import { button, byRole, menuItem, type Scope } from './common.ts'

const value = (name: string) => (scope: Scope) => scope.locator(`[data-value="${name}"]`)

export const tiers = {
  ownTailRow: byRole('row', /here, 8/),
  hedgeDelay: byRole('slider', /hedge after/),
  cacheSize: byRole('slider', /cache size/),
  hedgedSlowShare: /hedged: 0\.\d % slow/,
  waitsTable: byRole('table', /^Waits/),
  clearCacheItem: menuItem(/^Clear/),
  loadTab: button('Load'),
}

export const rent = {
  lectureItem: button(/Is it cheaper to own servers or to rent them\?/),
  loadPlot: byRole('slider', /^The load/),
  owningCost: value('own'),
  rentingCost: value('rent'),
  rejectedShare: value('requests turned away'),
  year: button('Year'),
  layers: button('Layers'),
  infrastructureStack: byRole('img', 'You run app, OS. The provider runs hypervisor, hardware.'),
}

export const dataGrowth = {
  diskRate: byRole('slider', 'r, a disk reads'),
  machines: byRole('slider', 'n, machines'),
  clusterScanTime: (scope: Scope, machines: number) => value(`a pass, by ${machines}`)(scope),
  size: button('Size'),
}

export const stacks = {
  part: (scope: Scope, name: string, relation?: keyof typeof RELATIONS) =>
    button(relation === undefined ? name : `${name}, ${RELATIONS[relation]}`)(scope),
  stoppedParts: byRole('button', new RegExp(`, ${RELATIONS.stopped}$`)),
  remove: button('Take it away'),
  restore: button('Put it back'),
  mapReduceLink: byRole('link', /Run MapReduce/),
  scenarioMenu: (scope: Scope) => scope.getByTitle('Scenarios'),
}
