/** The direction in which the up and down arrow keys move through a list. */
export const VERTICAL_ARROW_DIRECTIONS: Readonly<Record<string, -1 | 1>> = { ArrowUp: -1, ArrowDown: 1 }
