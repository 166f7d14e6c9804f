// Specs find controls through the files in this folder, so a changed label is corrected in one place.
// This file has the controls that every lab shares.
import type { FrameLocator, Locator, Page } from '@playwright/test'
import type { PaneId } from '../../../src/store/paneId.ts'

export type Scope = Page | Locator | FrameLocator

type Role = Parameters<Page['getByRole']>[0]

/** A locator by role and accessible name. A string must match the whole name. */
export const byRole =
  (role: Role, name: string | RegExp) =>
  (scope: Scope): Locator =>
    scope.getByRole(role, { name, exact: true })

export const button = (name: string | RegExp) => byRole('button', name)

export const menuItem = (name: string | RegExp) => byRole('menuitem', name)

export const byText = (text: string | RegExp) => (scope: Scope) => scope.getByText(text)

export const byLabel = (label: string | RegExp) => (scope: Scope) => scope.getByLabel(label, { exact: true })

/** One of the buttons that appear beside a clicked node. */
export const nodeButton = (name: string | RegExp) => (scope: Scope) => button(name)(common.nodeButtons(scope))

export const common = {
  narration: (scope: Scope) => scope.getByTestId('narration'),
  figure: byRole('region', 'Figure'),
  timeline: byRole('region', 'Timeline'),
  pseudocode: byRole('region', 'Pseudocode'),
  invariants: byRole('region', 'Invariants'),
  tableViewToggle: byRole('checkbox', 'Table view'),
  stepForward: button(/^(Next step|Step forward)$/),
  stepSlider: byRole('slider', 'Step'),
  playback: byRole('group', 'Playback'),
  play: button('Play'),
  undo: button('Undo'),
  sidebar: byRole('complementary', 'Code, state and invariants'),
  /** The focusable group around the figure, in which the arrow keys select a node. */
  stage: byRole('group', /arrow keys to select a node/),
  nodePanel: (scope: Scope, node: number | string) => scope.locator(`[data-inspected="${node}"]`),
  nodeButtons: (scope: Scope): Locator => scope.getByRole('toolbar', { name: /^Actions: / }),
  nameOfNodeButtons: (id: number | string) => `Actions: Node ${id}`,
  crashButton: nodeButton(/^Crash/),
  closeNodeActions: nodeButton('Close'),
  moreNodeActions: nodeButton('More'),
  panelToggle: (scope: Scope, panel: string) => scope.locator(`[data-toggle="${panel}"]`),
  closePanel: button('Close the panel'),
  paneTab: (scope: Scope, pane: PaneId) => scope.locator(`[data-tab="${pane}"]`),
  unsavedDraftWarning: (scope: Scope) => scope.getByText('Draft not saved'),
  errorNotices: (scope: Scope) => scope.locator('article[data-kind="error"]'),
  infoNotices: (scope: Scope) => scope.locator('article[data-kind="info"]'),
  aboutRunItem: menuItem('About this run'),
  /** On a phone, this menu is named Actions and also has the buttons of the action bar. */
  moreActions: button(/^(More actions|Actions)$/),
  phoneActions: button('Actions'),
  moreMenu: button('Main menu'),
  themeItem: menuItem(/dark theme$/),
  settings: button('Settings'),
  settingsItem: menuItem('Settings'),
  topicsItem: menuItem('Topics'),
  homeLink: byRole('link', /Clusterscope/),
  settingsMenu: byRole('dialog', 'Settings'),
  shareMenu: button('Share'),
  topicsMenu: button('Topics'),
  labNavigation: byRole('navigation', 'Topics and teaching'),
  topicLine: (scope: Scope) => scope.locator('[data-topic-line]'),
  summary: byRole('region', 'Summary'),
  showSummary: button('Show the summary'),
  panelToggles: byRole('group', 'Panels'),
  sidebarTabs: byRole('group', 'Sidebar tabs'),
  crashItem: menuItem(/^Crash/),
  dropItem: menuItem(/^Drop/),
  editedBadge: (scope: Scope) => scope.getByText('edited'),
  anyBranchMenu: button(/^Run \d+ of \d+/),
  /** An item of the open branch menu. Branch 1 is the scenario as it was opened. */
  branchItem: (scope: Scope, branch: number) => scope.locator(`[role="menuitemradio"][data-branch="${branch - 1}"]`),
  branchMenu: (scope: Scope, branch: number, count: number) => button(new RegExp(`^Run ${branch} of ${count}`))(scope),
}
