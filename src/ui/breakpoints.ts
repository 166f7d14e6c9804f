/**
 * The window sizes at which a layout may change. A style sheet writes `@media (--phone)`, and the build replaces the
 * name with its query. Scripts pass the query to `useMediaQuery`. A lab's page applies the widths to its own box, as in
 * `@container page (--phone)`. A figure measures its own box.
 */
export const BREAKPOINTS = {
  phone: '(max-width: 599px)',
  /** The smallest phones, or a laptop at 400% zoom. */
  'small-phone': '(max-width: 359px)',
  'not-phone': '(min-width: 600px)',
  /** A phone or an upright tablet, where a page has one column. */
  narrow: '(max-width: 899px)',
  'not-narrow': '(min-width: 900px)',
  /** Anything smaller than a laptop. */
  medium: '(max-width: 1199px)',
  'not-medium': '(min-width: 1200px)',
  /** A desktop monitor or a full HD projector. */
  wide: '(min-width: 1680px)',
  /** A phone on its side. An upright phone is never short, because it has no width for two columns. */
  short: '((max-height: 599px) and (orientation: landscape) and ((min-width: 500px) or (min-height: 340px)))',
  'not-short': '((min-height: 600px) or (orientation: portrait) or ((max-width: 499px) and (max-height: 339px)))',
  /** A window at 400% zoom. It is not short either: it gets the layout of an upright phone, and scrolls. */
  tiny: '((max-width: 499px) and (max-height: 339px))',
  /** An embed has one column in any orientation, so only its height matters. */
  'small-embed': '(max-height: 599px)',
  /** A small laptop, an older projector, or a phone whose browser shows its toolbars. */
  low: '(max-height: 799px)',
  'not-low': '(min-height: 800px)',
} as const
