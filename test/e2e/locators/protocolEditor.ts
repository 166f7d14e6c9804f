import type { Page } from '@playwright/test'

const panel = (page: Page) => page.getByRole('region', { name: 'Protocol editor' })
const button = (name: string) => (page: Page) => panel(page).getByRole('button', { name })
const menuItem = (name: string) => (page: Page) => page.getByRole('menuitem', { name }).first()

export const protocolEditor = {
  panel,
  code: (page: Page) => page.getByRole('textbox', { name: 'Code of the protocol' }),
  open: (page: Page) => page.getByRole('button', { name: 'Edit the code' }),
  close: (page: Page) => page.locator('[data-close-editor]'),
  status: (page: Page) => page.locator('[data-editor-status]'),
  errorLine: (page: Page) => page.locator('[data-error-line]'),
  examples: button('Examples'),
  paxosExample: menuItem('Paxos'),
  drafts: (page: Page) => page.getByRole('menuitem', { name: 'Saved on' }),
  fileMenu: button('File'),
  fileInput: (page: Page) => page.getByLabel('Protocol file'),
  download: menuItem('Download as protocol.js'),
  reset: menuItem('Reset to the example'),
  restoreDraft: button('Restore draft'),
  check: button('Run the model checker'),
  showCounterexample: (page: Page) => page.getByRole('button', { name: 'Show counterexample' }),
  manual: (page: Page) => panel(page).getByRole('link', { name: 'API reference' }),
}
