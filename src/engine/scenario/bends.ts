import { type Fault, fault, pathText } from './fault.ts'
import type { Scenario } from './scenario.ts'

/** A pseudocode line that a user may disable or replace with a variant. */
export interface Bend {
  /** The line's id in the listing, in the form `procedure.line`. */
  readonly line: string
  /**
   * Whether the line may be disabled. Some lines can only be replaced, because the remaining code makes no sense
   * without them.
   */
  readonly canDisable?: true
  /** The line's variants by name, each with its text for the listing: `{ "closed": "if x ∈ (n, succ]" }`. */
  readonly instead?: Readonly<Record<string, string>>
}

/** Describes which pseudocode lines a scenario disables or replaces. */
export interface Code {
  /** Whether a line is enabled. */
  has(line: string): boolean
  /** Returns the name of the line's selected variant, or undefined for the original line. */
  formOf(line: string): string | undefined
}

/** Roles should query the result once, when they are created, because a handler runs millions of times. */
export function codeOf({ without = [], instead = {} }: Pick<Scenario, 'without' | 'instead'>): Code {
  const gone = new Set(without)
  const forms = new Map(Object.entries(instead))
  return { has: (line) => !gone.has(line), formOf: (line) => forms.get(line) }
}

/** Validates the lines that a scenario disables (`without`) or replaces (`instead`). */
export function bendFaults(
  { without, instead }: { readonly without?: unknown; readonly instead?: unknown },
  bends: readonly Bend[],
): Fault[] {
  const unknownLine = (path: string, got: unknown, allowed: readonly Bend[]) => {
    const lines = allowed.map(({ line }) => line)
    return fault(path, `one of ${lines.join(', ')}`, got, lines)
  }
  const going = bends.filter(({ canDisable: canGo }) => canGo)
  const gone = Array.isArray(without) ? (without as readonly unknown[]) : []
  const bent = typeof instead === 'object' && instead !== null ? Object.entries(instead) : []
  return [
    ...gone.flatMap((line, i) =>
      going.some((bend) => bend.line === line) ? [] : [unknownLine(pathText(['without', i]), line, going)],
    ),
    ...bent.flatMap(([line, form]) => {
      const forms = bends.find((bend) => bend.line === line)?.instead
      if (forms === undefined)
        return [
          unknownLine(
            'instead',
            line,
            bends.filter((bend) => bend.instead !== undefined),
          ),
        ]
      const isKnown = typeof form === 'string' && Object.hasOwn(forms, form)
      const path = pathText(['instead', line])
      return isKnown ? [] : [fault(path, `one of ${Object.keys(forms).join(', ')}`, form, Object.keys(forms))]
    }),
  ]
}
