<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>io.github.das_setup.wizard</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>Apache-2.0</project_license>
  <name>DAS Setup</name>
  <summary>Set up a cluster of WSO2 DAS or EI Analytics</summary>
  <summary xml:lang="de">Cluster von WSO2 DAS oder EI Analytics einrichten</summary>
  <summary xml:lang="es">Configurar un clúster de WSO2 DAS o EI Analytics</summary>
  <summary xml:lang="pt_BR">Configurar um cluster do WSO2 DAS ou do EI Analytics</summary>
  <summary xml:lang="zh_CN">设置 WSO2 DAS 或 EI Analytics 集群</summary>
  <summary xml:lang="ar">إعداد عنقود WSO2 DAS أو EI Analytics</summary>
  <developer_name>The DAS Setup authors</developer_name>
  <description>
    <p>
      DAS Setup configures a cluster of WSO2 Data Analytics Server. You describe the cluster once: databases, nodes and
      their roles, the Subversion repository.
      It also configures the analytics of Enterprise Integrator, API Manager, Identity Server and ESB.
    </p>
    <ul>
      <li>Checks the plan and shows how to fix each issue</li>
      <li>Tests the connections to all services</li>
      <li>Draws the cluster and shows every line that will change</li>
      <li>Deploys over SSH, or creates a bundle for each node</li>
    </ul>
  </description>
  <launchable type="desktop-id">das-setup-wizard.desktop</launchable>
  <provides>
    <binary>das-setup-wizard</binary>
    <mediatype>application/vnd.das-setup.plan+json</mediatype>
  </provides>
  <languages>
    <lang>en</lang>
    <lang>de</lang>
    <lang>es</lang>
    <lang>pt_BR</lang>
    <lang>zh_CN</lang>
    <lang>ar</lang>
  </languages>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="3.0.0" date="2026-12-30"/>
    <release version="2.0.0" date="2026-12-27"/>
    <release version="1.0.0" date="2026-12-24"/>
    <release version="0.1.0" date="2026-11-22"/>
  </releases>
</component>
