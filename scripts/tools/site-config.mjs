// How VitePress shows the pages that scripts/site has gathered.

// Links to traces are downloads, not pages.
process.env.VITE_EXTRA_EXTENSIONS = 'msgpack';

export const configOf = ({ base, sidebar }) => ({
  title: 'Schism',
  description: 'A deterministic simulator for distributed systems',
  base,
  metaChunk: true,
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  markdown: {
    // The default themes have too little contrast on the background of a code block.
    theme: { light: 'github-light-high-contrast', dark: 'github-dark-high-contrast' },
    // The pages are plain Markdown: <file>, { … } and {{ … }} in them are text.
    html: false,
    attrs: { disable: true },
    anchor: { slugify },
    config: extendMarkdown,
  },
  themeConfig: {
    search: {
      provider: 'local',
      // As a prefix, a word such as "a" would match much of every page.
      options: { miniSearch: { searchOptions: { prefix: (word) => word.length > 2 } } },
    },
    sidebar,
    nav: [
      { text: 'Overview', link: '/overview' },
      { text: 'Install', link: '/docs/install' },
      { text: 'Bugs found', link: '/docs/gallery' },
      { text: 'Lessons', link: '/lessons/index.html', target: '_self' },
    ],
  },
});

/** The pages link to headings by GitHub's anchors, which drop punctuation. */
function slugify(heading) {
  return heading
    .toLowerCase()
    .replaceAll(/[^\w -]/g, '')
    .replaceAll(' ', '-');
}

function extendMarkdown(markdown) {
  withPlainBraces(markdown);
  withDiagrams(markdown);
}

function withDiagrams({ renderer: { rules }, utils }) {
  const render = rules.fence;
  rules.fence = (tokens, index, ...rest) => {
    const { info, content } = tokens[index];
    if (info !== 'mermaid') return render(tokens, index, ...rest);
    return `<MermaidDiagram source="${utils.escapeHtml(content)}" />`;
  };
}

function withPlainBraces({ renderer: { rules } }) {
  for (const name of ['text', 'code_inline']) {
    const render = rules[name];
    rules[name] = (...given) => render(...given).replaceAll('{{', '{&#123;');
  }
}
