const family = (name: string) => ({ line: `var(--${name})`, tint: `var(--${name}-tint)`, ink: `var(--${name}-ink)` })

/** The colors of each meaning. `ink` is for text, which needs more contrast than a line. */
export const TONES = {
  strong: { line: 'var(--ink)', tint: 'var(--paper)', ink: 'var(--ink)' },
  plain: { line: 'var(--ink-2)', tint: 'var(--node)', ink: 'var(--ink-2)' },
  muted: { line: 'var(--ink-3)', tint: 'var(--node)', ink: 'var(--ink-3)' },
  faint: { line: 'var(--line-2)', tint: 'var(--paper)', ink: 'var(--ink-3)' },
  background: { line: 'var(--line)', tint: 'var(--page)', ink: 'var(--ink-3)' },
  /** For marks on top of a solid shape. */
  inverse: { line: 'var(--paper)', tint: 'var(--paper)', ink: 'var(--paper)' },
  message: family('msg'),
  changed: { ...family('chg'), line: 'var(--chg-line)' },
  failed: family('fail'),
  joining: family('join'),
  key: family('key'),
  category1: family('cat-1'),
  category2: family('cat-2'),
  category3: family('cat-3'),
  category4: family('cat-4'),
  category5: family('cat-5'),
} as const

export type Tone = keyof typeof TONES

/** The SVG attributes of a tinted shape with an outline. A CSS rule, as for hovering, overrides them. */
export const paintShape = (tone: Tone, strokeWidth?: number) => ({
  fill: TONES[tone].tint,
  stroke: TONES[tone].line,
  strokeWidth,
})

/** The SVG attributes of a line, or of an outline without a fill. */
export const paintLine = (tone: Tone, strokeWidth?: number) => ({ fill: 'none', stroke: TONES[tone].line, strokeWidth })

/** The props of a text that is bold unless it is gray. */
export const paintText = (tone: Tone) => ({ tone, weight: tone === 'plain' || tone === 'muted' ? 400 : 650 })
