// Controls of the home page and the header.
import { button, byRole, menuItem, type Scope } from './common.ts'

export const home = {
  start: byRole('link', /^Start with/),
  variantsLink: (scope: Scope) => scope.locator('a[href="#/chord/variants"]'),
  machinesWithFailures: byRole('img', /machines that run the labs above; [1-9]\d* of them crashed/),
  layers: byRole('list', 'Layers of cluster software'),
  labMenu: (scope: Scope, title: string) => button(`Lab: ${title}`)(scope),
  labItem: (scope: Scope, title: string) => menuItem(new RegExp(title))(scope),
}
