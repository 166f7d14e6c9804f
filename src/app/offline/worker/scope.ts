// TypeScript's library for workers would change the global types of the whole app, so this file declares the used parts.

interface ExtendableEvent {
  waitUntil(work: Promise<unknown>): void
}

export interface FetchEvent extends ExtendableEvent {
  readonly request: Request
  readonly clientId: string
  readonly resultingClientId: string
  respondWith(response: Promise<Response>): void
}

interface Client {
  readonly id: string
  readonly url: string
  readonly focused?: boolean
}

interface ServiceWorkerScope {
  readonly registration: ServiceWorkerRegistration
  readonly clients: {
    claim(): Promise<void>
    matchAll(options?: { type: 'all'; includeUncontrolled: boolean }): Promise<Client[]>
  }
  skipWaiting(): Promise<void>
  addEventListener(type: 'install' | 'activate', listener: (event: ExtendableEvent) => void): void
  addEventListener(type: 'fetch', listener: (event: FetchEvent) => void): void
  addEventListener(type: 'message', listener: (event: ExtendableEvent & MessageEvent) => void): void
}

export const worker = self as unknown as ServiceWorkerScope
export const { scope } = worker.registration

export const OPENED_FILES_CACHE = `opened-files-${scope}`

/** Scripts and styles have a content hash in their name, so a name means the same file in every version. */
export const isHashed = (url: string): boolean => url.startsWith(`${scope}assets/`)

/** Returns the URL of the file that a request for `url` gets. */
export const fileUrlOf = (url: string): string => url.replace(/[?#].*/, '').replace(/\/$/, '/index.html')

export const isRequestForSiteFile = ({ method, url }: Request): boolean => method === 'GET' && url.startsWith(scope)
