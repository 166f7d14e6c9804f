/** A course platform may add parameters with our names to the single file's URL, such as `embed=1`. */
export const isModeParameter = (nameAndValue: string): boolean =>
  /^(?:(?:embed|preview)(?:=(?:|light|dark|capture))?|(?:speaker|follow|ahead|steps)(?:=.*)?)$/.test(nameAndValue)

const search = globalThis.location?.search ?? ''
const query = new URLSearchParams(
  import.meta.env?.IS_SINGLE_FILE ? search.slice(1).split('&').filter(isModeParameter).join('&') : search,
)
const embedOption = query.get('embed') ?? globalThis.document?.documentElement.dataset.embed

/**
 * Whether the page is embedded and shows only the run. An iframe requests this with `?embed` before the `#` of its URL.
 * An exported HTML file sets `data-embed` on its root element.
 */
export const isEmbedded = embedOption !== undefined

/** Whether the embedded page steps by key steps, which `?embed&steps=key` requests. */
export const isEmbeddedWithKeySteps = isEmbedded && query.get('steps') === 'key'

/** By default, an embedded page stops at every message. */
export const isEmbeddedWithAllMessages = isEmbedded && !isEmbeddedWithKeySteps

/** Whether the page runs in an iframe that previews one screen of a lecture (see `LectureScreenPreview`). */
export const isLecturePreviewIframe = query.has('preview')

/** Whether the page is the iframe from which a lecture is exported. */
export const isLectureExportIframe = query.get('preview') === 'capture'

/** In the speaker view, the ID of its presentation window, which may be empty. Otherwise null. */
export const speakerViewWindowId = query.get('speaker')

/** In an iframe of the speaker view, the ID of the presentation window that the iframe mirrors. Otherwise null. */
export const mirroredWindowId = query.get('follow')

/** Whether the iframe mirrors the next key step instead of the current step. */
export const isMirrorAhead = query.has('ahead')

/** Whether the page is an iframe inside another page of the app, and so shares that page's storage. */
export const isAppCopyIframe = mirroredWindowId !== null || isLecturePreviewIframe

/** The theme at page load. `?embed=light` forces the light theme, for slides that are always white. */
export const initialTheme = embedOption === 'light' || embedOption === 'dark' ? embedOption : 'system'
