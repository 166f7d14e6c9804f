/** The practice problem or the exercise that opened a run. */
interface RunOrigin {
  readonly kind: 'problem' | 'exercise'
  /** The URL fragment of the page, including its inputs. */
  readonly hash: string
}

/** A run keeps its lab and title when the user changes its settings, so they identify the run. */
type RunIdentity = { readonly lab?: unknown; readonly title?: unknown }

let latest: (RunOrigin & RunIdentity) | undefined

/** Records that the current page is about to open this scenario, so that the run can link back to the page. */
export function rememberRunOrigin(kind: RunOrigin['kind'], { lab, title }: RunIdentity): void {
  latest = { kind, hash: location.hash, lab, title }
}

export function findRunOrigin({ lab, title }: RunIdentity): RunOrigin | undefined {
  return latest?.lab === lab && latest?.title === title ? latest : undefined
}
