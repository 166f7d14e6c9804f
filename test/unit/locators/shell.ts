// Component tests find the controls of the page through this file, so a changed label is corrected in one place.
import { screen } from '@testing-library/react'

const byRole =
  <Found extends HTMLElement>(role: string, name: string | RegExp) =>
  () =>
    screen.getByRole<Found>(role, {
      name,
    })

const button = (name: string | RegExp) => byRole('button', name)

export const shell = {
  closeDialog: button('Close'),
  dismissNotice: (title: string) => button(`Dismiss: ${title}`)(),
  keepNotices: byRole('checkbox', /Keep notices open/),
  letterKeys: byRole('checkbox', /Enable single-key shortcuts/),
  reload: button('Reload'),
  copyDetails: button('Copy details'),
  copied: button('Copied'),
  /** The ids of the commands that the command palette lists. */
  commandIds: () => screen.queryAllByRole('option').map(({ dataset }) => dataset.value),
  command: (id: string) => screen.getAllByRole('option').find(({ dataset }) => dataset.value === id),
}

export const timeline = {
  region: byRole('region', 'Timeline'),
  scrubber: byRole<HTMLInputElement>('slider', 'Step'),
  stepBack: button('Step back'),
  play: button('Play'),
  pause: button('Pause'),
  stepForward: button(/^(Next step|Step forward)$/),
  speedMenu: (speed: number) => button(`Speed ${speed}×`)(),
  branchMenu: (branch: number, count: number) => button(new RegExp(`^Run ${branch} of ${count}`))(),
}
