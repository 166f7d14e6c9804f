import type { SidebarPane } from '../../labs/lab.ts'
import { ChallengePane } from './ChallengePane.tsx'

/** The pane for scenarios that have a goal. Every lab shows it before its own panes. */
export const GOAL_PANE: SidebarPane = {
  id: 'Goal',
  label: 'Goal',
  Content: ChallengePane,
  kind: 'state',
  appliesTo: ({ goal }) => goal !== undefined,
  tabbed: true,
  showsInPresenterMode: true,
}
