import { toCanonicalJson } from '../../engine/text/canonical.ts'

let asked: { readonly system: string; readonly hash: string } | undefined

/** Records the run in Build your own that a system comes from. Its URL holds the user's actions. */
export function rememberRunOfSystem(system: unknown): void {
  asked = { system: toCanonicalJson(system), hash: location.hash }
}

/** Returns the path of the run that a system came from, unless the user has changed the system since. */
export const findRunOfSystem = (system: unknown): string | undefined =>
  asked?.system === toCanonicalJson(system) ? asked.hash.slice(1) : undefined
