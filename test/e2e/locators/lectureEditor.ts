// The controls of the lecture editor, and the commands that lead to it.
import type { Page } from '@playwright/test'
import { button, byRole, byText, menuItem, type Scope } from './common.ts'

const field = (name: string) => byRole('textbox', name)

export const editor = {
  newLectureItem: menuItem('New lecture'),
  openFileItem: menuItem('Open lecture file…'),
  continueItem: (scope: Scope, title: string) => menuItem(`Continue editing “${title}”`)(scope),
  addStepItem: menuItem('Add this step to my lecture'),
  editButton: button('Edit'),
  lectureTitle: field('Lecture title'),
  headline: field('Headline'),
  notes: field('Speaker notes'),
  question: field('Question for the class'),
  tooLongNotes: (scope: Scope) => scope.locator('[data-too-long]'),
  highlight: button('Highlight'),
  reset: button('Reset'),
  checks: (scope: Scope) => byRole('group', 'Checks that keep the headline true')(scope).getByRole('checkbox'),
  checkWarning: byText('A check fails, so the headline will not be projected'),
  pseudocodeSwitch: byRole('switch', 'Pseudocode'),
  add: button('Add'),
  addStopItem: menuItem(/^Stop…/),
  stopSearch: byRole('searchbox', 'Search scenarios and pages'),
  stopChoices: (scope: Scope) => byRole('dialog', 'Add a stop')(scope).getByRole('listitem'),
  chooseStep: button('Add the current step of any run'),
  addThisStep: button('Add this step'),
  openEditor: button('Open the editor'),
  /** The titles of the sections and stops, in order. */
  outline: (scope: Scope) => scope.locator('[data-outline-row] b'),
  row: (scope: Scope, title: string) => scope.locator('[data-outline-row] [data-select]').filter({ hasText: title }),
  keySteps: (scope: Scope) => scope.locator('[data-key-step-row] [data-select]'),
  stopHandle: (scope: Scope, title: string) => button(`Move stop “${title}”`)(scope),
  include: (scope: Scope, title: string) => byRole('checkbox', `Include “${title}”`)(scope),
  includeSection: (scope: Scope, title: string) => byRole('checkbox', `Include all stops of “${title}”`)(scope),
  undo: button('Undo'),
  continueEarlierDraft: button('Continue that draft'),
  moveKeyStepUp: button('Move key step up'),
  removeStop: button('Remove stop'),
  save: button('Save file'),
  shareLink: button('Share link'),
  exportSlides: button('Export slides'),
  present: button('Present'),
  preview: (page: Page) => page.frameLocator('iframe[title="Preview of the screen"]'),
}

/** The end of the title of a stop that shows an edited run. */
export const EDITED_STOP_SUFFIX = /\(edited\)$/
