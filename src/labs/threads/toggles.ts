/**
 * Returns the toggles for the side panel. The panel lists either the lines run so far or all interleavings. The list of
 * interleavings reveals the result, so its toggle is on by default only if `showsInterleavings` is true.
 */
export const listThreadsPanelToggles = (showsInterleavings: boolean) =>
  [
    { name: 'trace', label: 'Lines run so far', on: true },
    { name: 'orders', label: 'All interleavings', on: showsInterleavings },
  ] as const
