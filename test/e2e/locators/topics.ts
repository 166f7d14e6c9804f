// Controls of the topic pages, the Teach page and the short menus.
import { button, byRole, type Scope } from './common.ts'

const disclosure = (label: string) => (scope: Scope) => scope.locator('summary').filter({ hasText: label })

export const topicPage = {
  page: (scope: Scope, id: string) => scope.locator(`main[data-guide="${id}"]`),
  lessons: (scope: Scope) => scope.locator('main a[data-entry]'),
  link: (scope: Scope, path: string) => scope.locator(`main a[href="#${path}"]`).first(),
  moreLessons: disclosure('More lessons'),
  exercise: byRole('link', 'Solve with your own values'),
  summary: byRole('link', 'One-page summary'),
  predict: button('Predict the next step'),
  print: button('Print'),
}

export const teachPage = {
  open: byRole('link', 'Teach'),
  lecture: (scope: Scope, id: string) => scope.locator(`[data-lecture-card="${id}"]`),
  draft: (scope: Scope, title: string) => byRole('listitem', title)(scope),
  present: button('Present'),
  edit: button('Edit'),
  downloadApp: button(/^Download Clusterscope/),
  downloadZip: button('Download zip'),
  exportProblems: button(/^Export problems/),
}

export const menus = {
  lessons: (scope: Scope) => scope.locator('[data-scenario-picker]'),
  allLessons: (scope: Scope) => scope.locator('[data-all-lessons]'),
  tools: button('Tools'),
  more: button('More actions'),
  /** The entries of the actions menu that was opened last. */
  entries: (scope: Scope) => scope.locator('[data-actions-menu]').last().locator(':scope > *'),
  views: (scope: Scope) => byRole('group', 'View')(scope).getByRole('button'),
  searchResult: (scope: Scope, title: string) => byRole('option', title)(scope),
  layer: (scope: Scope, label: string, on = true) => byRole('option', `${on ? 'Show' : 'Hide'}: ${label}`)(scope),
  tableView: byRole('menuitem', 'Table view'),
  shareItem: byRole('menuitem', 'Share'),
}

export const TABLE_VIEW = 'Table view'
