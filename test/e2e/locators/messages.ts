// The sequence diagram of an opened step and of the Messages panel.

import { button, type Scope } from './common.ts'

export const messages = {
  levelsOfDetail: ['Main steps', 'Open step', 'All messages'],
  openStep: (scope: Scope) => button('Open step')(scope.getByRole('region', { name: 'Timeline' })),
  panel: (scope: Scope) => scope.locator('[data-messages]'),
  lanes: (scope: Scope) => scope.locator('[data-sequence-diagram] [data-lane-of]'),
  clientLane: (host: string) => `client on ${host}`,
  arrows: (scope: Scope) => scope.locator('[data-arrow]'),
  currentArrows: (scope: Scope) => scope.locator('[data-arrow][data-tense="now"] text'),
  close: (scope: Scope) => button('Close')(messages.panel(scope)),
  copy: button('Copy as a picture'),
  counter: (scope: Scope) => scope.locator('[data-counter]'),
  position: (step: number, steps: number, message: number, count: number) =>
    `Step ${step} of ${steps} message ${message} of ${count}`,
}
