<!-- The home page: one sentence, three links and a live cluster (scripts/site/home.ts). -->
<script setup>
import { useData, withBase } from 'vitepress';
import { onMounted, ref, watch } from 'vue';

const { isDark } = useData();
const frame = ref();

/** The cluster is a page of its own, which does not see the site's switch for dark mode. */
function passColours() {
  const root = frame.value.contentDocument?.documentElement;
  root?.setAttribute('data-theme', isDark.value ? 'dark' : 'light');
}

onMounted(passColours);
watch(isDark, passColours);
</script>

<template>
  <main aria-label="Schism">
    <h1>Schism finds the crash, partition or race that breaks your distributed system.</h1>
    <p>
      <a class="first" :href="withBase('/docs/properties.html')">Write your first property</a>
      <!-- With a target, VitePress leaves a link to the browser. -->
      <a :href="withBase('/live.html')" target="_self">Break a live cluster</a>
      <a :href="withBase('/report.html')" target="_self">Read a failure report</a>
    </p>
    <iframe
      ref="frame"
      title="A live Raft cluster"
      :src="withBase('/cluster.html')"
      @load="passColours"
    />
  </main>
</template>

<style scoped>
main {
  max-width: 1120px;
  margin: 0 auto;
  padding: clamp(16px, 3vh, 64px) 16px 20px;
}

h1 {
  max-width: 25em;
  margin: 0 auto;
  font-size: clamp(24px, 3.2vw, 40px);
  font-weight: 700;
  line-height: 1.2;
  letter-spacing: -0.02em;
  text-align: center;
  text-wrap: balance;
}

p {
  display: flex;
  flex-wrap: wrap;
  gap: 10px;
  justify-content: center;
  margin: 24px 0 28px;
}

a {
  padding: 9px clamp(8px, 2vw, 18px);
  font-size: 14px;
  font-weight: 600;
  text-align: center;
  background: var(--vp-c-default-soft);
  border-radius: 8px;
}

a:hover {
  text-decoration: underline;
}

.first {
  color: var(--vp-c-bg);
  background: var(--vp-c-brand-1);
}

iframe {
  width: 100%;
  height: clamp(440px, 100vh - 300px, min(56vw, 560px));
  border: 1px solid var(--vp-c-divider);
  border-radius: 12px;
}

/* In an upright frame, the logs stand below the ring. */
@media (width < 680px) {
  iframe {
    height: 660px;
  }

  a {
    flex: auto;
  }

  .first {
    flex-basis: 100%;
  }
}
</style>
