// Controls for teaching: key steps, lectures and the speaker's window.

import type { Page } from '@playwright/test'
import { button, byRole, byText, type Scope } from './common.ts'

export const keySteps = {
  switchOn: button('Main steps'),
  switchOff: button('All messages'),
  goTo: (scope: Scope, number: number) => button(new RegExp(`^Go to step ${number}\\b`))(scope),
  /** The position counter, as in "4 of 6". */
  position: (scope: Scope, number: number | '', count: number) => scope.getByText(`${number} of ${count}`),
}

export const presenter = {
  start: button('Present'),
  exit: button('Exit presenter mode'),
  whatIf: button('What if…'),
  whatIfList: byRole('region', 'What if…'),
  crashMaster: button('Crash the master'),
  master: (scope: Scope) => scope.locator('[data-node="master"]').first(),
  crash: button('Crash'),
  backToLecture: button('Back to the lecture'),
  settings: byRole('group', 'Settings'),
  decreaseW: button('decrease Write quorum (W)'),
  nodeCount: byRole('combobox', 'Nodes'),
  routing: byRole('combobox', 'Lookups follow'),
  stepBack: button('Step back'),
  periodSetting: byRole('checkbox', /^Blank the screen with the period/),
  /** The keys that the shortcut help lists for blanking the screen. */
  blankKeys: (scope: Scope) => scope.locator('dt:text-is("Blank the screen in presenter mode") + dd kbd'),
  blankCover: button('Show the screen again'),
  exportPage: byRole('menuitem', 'Export…'),
  copyPageLink: byRole('menuitem', 'Copy link to this page'),
  qrCodeItem: byRole('menuitem', /QR code/),
}

export const lecture = {
  start: button('Present'),
  downloadFile: button('Download the file'),
  resume: button(/^Continue presenting/),
  studentsVersionNotice: byText('This is the lecture as students get it'),
  share: button('Share'),
  copyStepLinkOption: byRole('option', 'Copy link to this step'),
  stop: (scope: Scope, title: string) => scope.getByRole('button', { name: title }).first(),
  optionalStops: byText(/\d optional step/),
  include: (scope: Scope, title: string) => scope.getByRole('checkbox', { name: title }),
  topicLine: (scope: Scope) => scope.locator('[data-topic-line]'),
  sectionTitle: (scope: Scope) => scope.locator('main[data-section] h1'),
  screenNumber: (scope: Scope) => scope.locator('[data-screen-number]'),
  wholeVersion: button(/^Whole lecture/),
  presentCore: button('Present the core, 50 min'),
  coreVersion: button(/^Core/),
  endNote: byText('End of the lecture'),
  masterCrashSentence: 'master crashes',
}

export const ink = {
  draw: button('Draw'),
  undo: button('Undo'),
  clearAll: button('Clear all ink'),
  strokes: (scope: Scope) => scope.locator('[data-ink] path'),
  board: (scope: Scope) => scope.locator('[data-board]'),
}

export const speakerView = {
  notes: byRole('region', 'Notes'),
  next: byRole('region', 'Next'),
  clock: byRole('region', 'Clock'),
  mirror: (page: Page) => page.frameLocator('[title="Audience view"]'),
  nextMirror: (page: Page) => page.frameLocator('[title="Preview of the next step"]'),
  nothingFollows: byText('There are no more main steps'),
  blankNote: byText('The audience sees a blank screen'),
  onTime: byText('On schedule'),
  minutesAhead: byText(/\d minutes ahead/),
  plannedMinutes: byRole('spinbutton', /Planned length/),
  restartClock: button('Restart the timer'),
  reopen: button('Reopen the presentation'),
  qrDialog: byRole('dialog', 'QR code for this step'),
}

/** Parts of the sentences of the first quorum example with W = 1. */
export const SENTENCES_WITH_W_1 = {
  write: 'it needs W = 1 acknowledgment',
  read: 'The first read',
  outcome: 'read can miss an acknowledged write',
}
