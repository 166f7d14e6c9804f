import { type BundledManual, parseManualFragment } from './bundledManual.ts'
import { readLicenses } from './singleFileHtml.ts'

const createElement = (tag: string, textContent: string) => Object.assign(document.createElement(tag), { textContent })

/** Replaces the app's styles, except for the fonts. The Content Security Policy allows a constructed style sheet. */
function applyStyle(css: string): void {
  const appStyle = document.getElementById('style')
  const fonts = appStyle?.textContent.match(/@font-face\{[^}]*\}/g) ?? []
  const sheet = new CSSStyleSheet()
  sheet.replaceSync(fonts.join('') + css)
  appStyle?.remove()
  document.adoptedStyleSheets = [sheet]
}

/** After Back, returns to the position at which the user left the page. */
async function scrollToPosition(anchor: HTMLElement | null): Promise<void> {
  scrollTo(0, 0)
  // Fonts and pictures change the height of the text.
  await Promise.allSettled([document.fonts.ready, ...[...document.images].map((image) => image.decode())])
  if (typeof history.state === 'number') scrollTo(0, history.state)
  else anchor?.scrollIntoView()
}

/** Shows the page of the manual that the URL names, instead of the app, and follows the links between pages. */
export function showManual(manual: BundledManual): void {
  const pages = new Map(manual.pages)
  const licenses = readLicenses()
  let shownPage: string | undefined

  function showPage(): void {
    const page = parseManualFragment(location.hash) ?? ''
    // Within one page, the browser scrolls to the anchor itself.
    if (page === shownPage) return
    shownPage = page
    document.body.innerHTML = pages.get(page) ?? pages.get('index') ?? ''
    const main = document.querySelector('main')
    if (!pages.has(page)) document.querySelector('.outline')?.remove()
    if (page === 'licenses') main?.replaceChildren(createElement('h1', 'Licenses'), createElement('pre', licenses))
    else if (!pages.has(page)) main?.prepend(createElement('blockquote', `The manual has no page “${page}”.`))
    const heading = document.querySelector('h1')
    document.title = page === 'index' ? 'Clusterscope manual' : `${heading?.textContent} · Clusterscope manual`
    const target = document.getElementById(location.hash.slice(1))
    // The clicked link is gone, so keyboards and screen readers continue at the heading.
    Object.assign(target ?? heading ?? document.body, { tabIndex: -1 }).focus({ preventScroll: true })
    void scrollToPosition(target)
  }

  applyStyle(manual.style)
  addEventListener('click', () => history.replaceState(scrollY, ''))
  addEventListener('hashchange', showPage)
  showPage()
}
