/** The problem or the live system that opened a run. */
export interface RunOrigin {
  readonly kind: 'problem' | 'live'
  /** The URL fragment of the page, including its inputs. */
  readonly hash: string
}

/** Identifies a run by its lab and title, because these stay the same when the user changes the run's settings. */
type RunIdentity = { readonly lab?: unknown; readonly title?: unknown }

let latest: (RunOrigin & RunIdentity) | undefined

/** Records that the current page is about to open this scenario, so that the run can link back to the page. */
export function rememberPageThatOpenedRun(kind: RunOrigin['kind'], { lab, title }: RunIdentity): void {
  latest = { kind, hash: location.hash, lab, title }
}

export function findPageThatOpenedRun({ lab, title }: RunIdentity): RunOrigin | undefined {
  return latest?.lab === lab && latest?.title === title ? latest : undefined
}
