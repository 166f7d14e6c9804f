/**
 * The window sizes at which a layout may change. A style sheet writes `@media (--phone)`, and the build replaces the
 * name with its query. Scripts pass the query to `useMediaQuery`. A figure uses neither: it measures its own box.
 */
export const BREAKPOINTS = {
  phone: '(max-width: 599px)',
  'not-phone': '(min-width: 600px)',
  /** A phone or an upright tablet, where a page has one column. */
  narrow: '(max-width: 899px)',
  'not-narrow': '(min-width: 900px)',
  /** Anything smaller than a laptop. */
  medium: '(max-width: 1199px)',
  'not-medium': '(min-width: 1200px)',
  /** A desktop monitor or a full HD projector. */
  wide: '(min-width: 1680px)',
  /** A phone on its side, or a small embed. */
  short: '(max-height: 599px)',
  'not-short': '(min-height: 600px)',
  /** A small laptop or an older projector. */
  low: '(max-height: 799px)',
  'not-low': '(min-height: 800px)',
} as const
