/**
 * Identifies a pane of the sidebar. Style sheets select panes by these ids (`data-pane`, `data-tab`), so an id stays
 * the same when the pane's label changes.
 */
export type PaneId =
  | 'Answer'
  | 'Beliefs'
  | 'Block'
  | 'Checks'
  | 'Code'
  | 'Events'
  | 'Futures'
  | 'Goal'
  | 'History'
  | 'Layers'
  | 'Load'
  | 'Master'
  | 'Odds'
  | 'Orders'
  | 'Shares'
  | 'Sizes'
  | 'State'
  | 'Summary'
  | 'Tail'
  | 'Why'
  | 'Word'
